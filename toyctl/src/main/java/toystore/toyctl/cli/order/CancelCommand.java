package toystore.toyctl.cli.order;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.protocol.api.Cancellation;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.origin.OrderOrigin;

/** {@code toyctl order cancel NUMBER QUANTITY} */
@Command(
    name = "cancel",
    description = "Takes back units of an order. The order itself never changes.")
public final class CancelCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(index = "0", paramLabel = "NUMBER", description = "Number of the order.")
  private long number;

  @Parameters(index = "1", paramLabel = "QUANTITY", description = "Units to take back.")
  private int quantity;

  @Option(names = "--restock", description = "The units can be bought again.")
  private boolean restock;

  @Option(
      names = "--no-restock",
      description = "The units are gone, for example because they are damaged.")
  private boolean noRestock;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the record.")
  private @Nullable String reason;

  @Mixin private final KeyOption key = new KeyOption();

  public CancelCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (restock == noRestock) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "order cancel",
          "give either --restock or --no-restock",
          "toyctl order cancel --help");
    }
    Cancellation made =
        context.sales(
            "order " + number,
            key.howToRepeat(),
            sales -> sales.cancel(number, quantity, restock, reason, key.value()));
    context
        .output()
        .outcome(made, () -> "order " + number + ": cancelled " + OrderOrigin.inWords(made));
    return ExitCode.OK;
  }
}
