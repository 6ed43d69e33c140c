package toystore.sell.cli.checkout;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.Payout;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ThrowingStoreClient;

/** The option {@code --proof} of the commands that change an order by its number. */
public final class ProofOption {
  @Option(
      names = "--proof",
      paramLabel = "PROOF",
      description =
          "Refuse unless the order has this proof. After a restore, its number can name another"
              + " order (default: the proof of the order that has the number now).")
  private @Nullable String given;

  /**
   * The proof to send, and what a user must do if the outcome is not known.
   *
   * @param proof null if the store has not told it
   */
  public record Meant(@Nullable String proof, String howToRepeat) {}

  /** Reads the proof unless it is given, so that a repetition cannot hit another order. */
  public Meant of(CommandContext context, long order, KeyOption key) throws InterruptedException {
    return of(context, sales -> sales.order(order), FullOrder::proof, key);
  }

  /** Like {@link #of(CommandContext, long, KeyOption)}, for an order that may be archived. */
  public Meant ofDebt(CommandContext context, long order, KeyOption key)
      throws InterruptedException {
    return of(context, sales -> sales.tickets().payouts(order), Payout.Account::proof, key);
  }

  private <T> Meant of(
      CommandContext context,
      ThrowingStoreClient.SalesCall<T> read,
      Function<T, @Nullable String> proofIn,
      KeyOption key)
      throws InterruptedException {
    String howToRepeat = key.howToRepeat();
    if (given != null) {
      return new Meant(given, howToRepeat);
    }
    T found = context.clients().store().ifKnown(context.timeout(), read);
    String proof = found == null ? null : proofIn.apply(found);
    return new Meant(proof, howToRepeat + (proof == null ? "" : " --proof " + proof));
  }
}
