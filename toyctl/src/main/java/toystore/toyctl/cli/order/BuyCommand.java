package toystore.toyctl.cli.order;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.client.internal.PurchaseOutcome;
import toystore.client.internal.StoreResult;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Purchase;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl buy NAME QUANTITY} */
@Command(
    name = "buy",
    description = "Buys a product exactly once, with retries, and prints the order number.")
public final class BuyCommand extends ToyctlCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the product, such as Tux.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "QUANTITY", description = "Quantity, from 1 to 1000000.")
  private long quantity;

  @Mixin private final CustomerOption customer = new CustomerOption();

  @Mixin private final KeyOption key = new KeyOption();

  /** The JSON output. */
  record Bought(
      long orderNumber,
      String name,
      long quantity,
      @Nullable Long productVersion,
      boolean replayed,
      String key,
      @Nullable String proof) {}

  @Override
  public Integer call() throws InterruptedException {
    String idempotencyKey = key.value();
    StoreConfig config = context.settings().load(OWN_PORTS);
    context.interruption().interruptThisThread();
    String buyer = customer.value();
    Purchase bought =
        buyer != null
            ? withStore(
                "buy",
                key.howToRepeat(),
                store -> store.buyFor(buyer, name, quantity, idempotencyKey))
            : buy(config, idempotencyKey);
    output.data(
        new Bought(
            bought.orderNumber(),
            name,
            quantity,
            bought.productVersion(),
            bought.replayed(),
            idempotencyKey,
            bought.proof()),
        () ->
            output.isQuiet()
                ? Long.toString(bought.orderNumber())
                : "order "
                    + bought.orderNumber()
                    + ": "
                    + quantity
                    + " "
                    + name
                    + (bought.replayed() ? " (already bought with this key)" : ""));
    return ExitCode.OK;
  }

  /**
   * Buys the product without specifying a customer. If no front end accepts a connection, the
   * method keeps trying only while the process of a front end is running. If the outcome is
   * unknown, the exception advises the user to repeat the purchase with the same key. The answer to
   * the repeated purchase then shows the outcome.
   */
  private Purchase buy(StoreConfig config, String idempotencyKey) throws InterruptedException {
    StoreCalls store = context.clients().store(config);
    Deadline deadline = Deadline.in(context.timeout());
    String operands = " " + ShellWord.operand(name) + " " + quantity;
    String option = " --key " + ShellWord.quoted(idempotencyKey);
    String withKey = "toyctl buy" + (name.startsWith("-") ? option + operands : operands + option);
    String repeat = withKey + "   # the same key never buys twice";
    try {
      PurchaseOutcome outcome =
          store
              .transport()
              .buyUntilDecided(
                  name,
                  quantity,
                  idempotencyKey,
                  Map.of(),
                  deadline.left(),
                  () -> context.clients().isFrontEndRunning(config));
      return switch (outcome) {
        case PurchaseOutcome.Placed placed -> placed.purchase();
        case PurchaseOutcome.Failed(StoreResult.Refused<?> refused) ->
            throw refusal(store, refused, operands, deadline);
        case PurchaseOutcome.Failed(var failure) ->
            throw store.errors().failure(Topic.PURCHASE, "buy", failure);
        case PurchaseOutcome.Undecided(var last) ->
            throw StoreErrors.isSalesStop(last)
                ? StoreErrors.salesStopped()
                : store.errors().undecided("buy", "purchase", last, deadline, repeat);
      };
    } catch (InterruptedException e) {
      throw new ToyctlException(
          ExitCode.STATE_UNKNOWN, "buy", "interrupted; the purchase may still happen", repeat, e);
    }
  }

  private ToyctlException refusal(
      StoreCalls store, StoreResult.Refused<?> refused, String operands, Deadline deadline)
      throws InterruptedException {
    return switch (refused.status()) {
      case 404 ->
          Lookups.unknownProduct(store, name, "toyctl buy ", " " + quantity, refused, deadline);
      case 409 -> {
        String text = refused.message() + store.refusalSuffix(refused.refusal(), deadline.left());
        yield new ToyctlException(ExitCode.FAILED, "buy", text, Topic.PURCHASE.remedy(409));
      }
      // The key was already used for a different purchase, so suggest the same command without
      // --key.
      case 422 ->
          new ToyctlException(ExitCode.FAILED, "buy", refused.message(), "toyctl buy" + operands);
      default -> {
        // The store might have committed the purchase before a server error occurred.
        int exitCode = refused.status() >= 500 ? ExitCode.STATE_UNKNOWN : ExitCode.FAILED;
        yield store.errors().failure(Topic.PURCHASE, "buy", refused, exitCode);
      }
    };
  }
}
