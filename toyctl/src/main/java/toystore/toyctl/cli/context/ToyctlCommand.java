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
 * The base class of toyctl's commands. {@link #call} returns the exit code. Picocli instantiates a
 * command and sets the fields of its options, so a subclass needs no constructor.
 */
@SuppressWarnings("NullAway.Init")
public abstract class ToyctlCommand implements Callable<Integer> {
  protected CommandContext context;
  protected CommandOutput output;
  private String commandName;

  /**
   * Gives the command its context. This method runs just before {@link #call}, so field
   * initializers cannot use the context.
   *
   * @param commandName the words that select this command, such as {@code toyctl order list}
   */
  public final void prepare(CommandContext context, String commandName) {
    this.context = context;
    this.output = context.output();
    this.commandName = commandName;
  }

  /**
   * Runs requests of the client's {@code Sales} API, and turns a failure into a {@link
   * ToyctlException}. See {@link StoreClients#sales}.
   *
   * @param what the subject of an error message, such as "order 7". Its first word must be the name
   *     of the command, because an error may suggest that command's help
   * @param howToRepeat tells the user how to retry a write safely if its outcome is unknown; null
   *     for a read
   */
  protected final <T> T sales(String what, @Nullable String howToRepeat, SalesCall<T> call)
      throws InterruptedException {
    return context.clients().sales(what, howToRepeat, call);
  }

  /**
   * Runs requests like {@link #sales}, but passes the whole {@code ToyStore} client to the call
   * instead of only its {@code Sales} API.
   */
  protected final <T> T withStore(String what, @Nullable String howToRepeat, StoreCall<T> call)
      throws InterruptedException {
    return context.clients().call(what, howToRepeat, call);
  }

  /**
   * Returns an error about invalid arguments, which refers the user to the help of this command.
   */
  protected final ToyctlException usage(String what, String why) {
    return new ToyctlException(ExitCode.USAGE, what, why, commandName + " --help");
  }

  /**
   * Parses the value of an option as an amount of money. Accepts every notation that a product file
   * may use, and rejects an amount that is not valid in the store's currency.
   */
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
