package toystore.sell.cli.checkout;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.id.OrderProof;
import toystore.protocol.api.Order;
import toystore.protocol.api.Payout;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.TicketText;
import toystore.toyctl.cluster.ToyctlException;

/** The option {@code --proof} of the commands that change an order by its number. */
public final class ProofOption {
  @Option(
      names = "--proof",
      paramLabel = "PROOF",
      description =
          "Refuse unless the order has this proof, which its sale has returned. If a lost order may"
              + " have had the same number, the command otherwise shows the order and asks, or"
              + " refuses without a terminal.")
  private @Nullable String given;

  /** A request that changes an order, and carries the order's proof if there is one. */
  @FunctionalInterface
  public interface Write<T> {
    T on(Sales sales, @Nullable String proof) throws InterruptedException;
  }

  /**
   * Sends the request with the proof from the command line, if there is one.
   *
   * <p>The store demands a proof if the order number may earlier have belonged to an order that was
   * lost in a restore. Only a person can tell which order is meant. So this method then shows the
   * current order, asks the user to confirm it, and repeats the request with that order's proof.
   */
  public <T> T send(CommandContext context, long order, KeyOption key, Write<T> write)
      throws IOException, InterruptedException {
    try {
      return send(context, order, key, given, write);
    } catch (ToyctlException e) {
      if (!(e.getCause() instanceof StoreException refusal)
          || refusal.status() != OrderProof.MISSING) {
        throw e;
      }
      return send(context, order, key, askUserForProof(context, order), write);
    }
  }

  private static <T> T send(
      CommandContext context, long order, KeyOption key, @Nullable String proof, Write<T> write)
      throws InterruptedException {
    return context
        .clients()
        .sales(
            "order " + order,
            key.howToRepeat() + (proof == null ? "" : " --proof " + proof),
            sales -> write.on(sales, proof));
  }

  private record Found(String text, @Nullable String proof) {}

  private static @Nullable String askUserForProof(CommandContext context, long order)
      throws IOException, InterruptedException {
    String what = "order " + order;
    ZoneId zone = context.clients().shownZone();
    Found found = context.clients().call(what, null, store -> read(store, order, zone));
    String doubt = "a lost order may have had this number, which now belongs to " + found.text();
    CommandOutput output = context.output();
    if (output.canAsk() && output.confirm(what + ": " + doubt + ".\nDo you mean this order?", "")) {
      return found.proof();
    }
    throw new ToyctlException(
        output.canAsk() ? ExitCode.FAILED : ExitCode.USAGE,
        what,
        doubt
            + "; nothing was changed. Give the --proof that the sale has returned, or confirm the order on a terminal",
        order == 0 ? "toyctl order export" : "toyctl order export --after " + (order - 1));
  }

  private static Found read(ToyStore store, long order, ZoneId zone) throws InterruptedException {
    try {
      Order now = Lookups.fullOrder(store, order);
      String text =
          now.quantity()
              + " "
              + now.name()
              + ", sold at "
              + TicketText.local(now.placedAt(), zone)
              + (now.customer() == null ? "" : " to " + now.customer())
              + (now.reference() == null ? "" : " with the reference " + now.reference());
      return new Found(TextTable.printable(text), now.proof());
    } catch (StoreException e) {
      if (e.status() != HttpURLConnection.HTTP_GONE) {
        throw e;
      }
      Payout.Account debt = store.sales().tickets().payouts(order);
      return new Found("an archived order that is owed " + debt.owed(), debt.proof());
    }
  }
}
