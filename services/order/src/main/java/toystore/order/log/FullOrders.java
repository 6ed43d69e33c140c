package toystore.order.log;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import toystore.order.journal.Journal;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.Price;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleIds;

/**
 * Makes the full views of orders. Consecutive orders of a checkout need one read. Not thread-safe.
 */
public final class FullOrders {
  private final Journal.View journal;
  private @Nullable JournalRecord last;

  public FullOrders(Journal.View journal) {
    this.journal = journal;
  }

  /** The view for a client that may not learn who has bought. */
  public static FullOrder withoutBuyer(LoggedOrder order) {
    return view(order, null, null, null);
  }

  public FullOrder withBuyer(LoggedOrder order) {
    if (!SaleIds.isFromJournal(order.holdId())) {
      return withoutBuyer(order);
    }
    if (last == null || order.number() < last.orders() || order.number() >= last.ordersAfter()) {
      last = requireNonNull(journal.placing(order.number()));
    }
    CheckoutRow checkout = ((CheckoutEntry) last.entry()).checkout();
    String id = last.entry() instanceof CheckoutEntry.Purchased ? null : checkout.id().toString();
    return view(order, id, checkout.customer(), checkout.reference());
  }

  private static FullOrder view(
      LoggedOrder order,
      @Nullable String checkout,
      @Nullable String customer,
      @Nullable String reference) {
    return new FullOrder(
        order.number(),
        order.name(),
        order.quantity(),
        new Price(order.unitPriceCents()),
        Instant.ofEpochMilli(order.placedAtMs()).toString(),
        checkout,
        customer,
        reference);
  }
}
