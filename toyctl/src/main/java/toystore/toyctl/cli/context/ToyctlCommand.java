package toystore.toyctl.cli.context;

import java.math.BigDecimal;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import toystore.productfile.NumberNotation;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.StoreCalls.SalesCall;
import toystore.toyctl.cluster.StoreCalls.StoreCall;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * A command of {@code toyctl}, whose result is its exit code. Picocli creates the command and sets
 * its options, so it needs no constructor.
 */
@SuppressWarnings("NullAway.Init")
public abstract class ToyctlCommand implements Callable<Integer> {
  protected CommandContext context;
  protected CommandOutput output;
  private String commandName;

  /**
   * Called just before {@link #call}, so the initializer of a field cannot use the context.
   *
   * @param commandName the words that select this command, such as {@code toyctl order list}
   */
  public final void prepare(CommandContext context, String commandName) {
    this.context = context;
    this.output = context.output();
    this.commandName = commandName;
  }

  /** See {@link StoreClients#sales}. */
  protected final <T> T sales(String what, @Nullable String howToRepeat, SalesCall<T> call)
      throws InterruptedException {
    return context.clients().sales(what, howToRepeat, call);
  }

  /** Like {@link #sales}, with the whole client. */
  protected final <T> T withStore(String what, @Nullable String howToRepeat, StoreCall<T> call)
      throws InterruptedException {
    return context.clients().call(what, howToRepeat, call);
  }

  /** An error in the arguments, which refers the user to the help of this command. */
  protected final ToyctlException usage(String what, String why) {
    return new ToyctlException(ExitCode.USAGE, what, why, commandName + " --help");
  }

  /** Reads money in all the forms that a product file may have, and in the store's currency. */
  protected final BigDecimal amount(String option, String text) {
    try {
      return NumberNotation.amount(text, context.clients().currency());
    } catch (IllegalArgumentException e) {
      throw usage(option, TextTable.printable(String.valueOf(e.getMessage())));
    }
  }

  protected final void requireRange(String option, int value, int minimum, int maximum) {
    if (value < minimum || value > maximum) {
      throw usage(option, "must be from " + minimum + " to " + maximum);
    }
  }
}
