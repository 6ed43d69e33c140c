package toystore.order.log;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import toystore.order.journal.Journal;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.Price;
import toystore.protocol.checkout.CheckoutIds;
import toystore.protocol.checkout.CheckoutRow;
import toystore.protocol.checkout.PoolShare;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.OrdersSince;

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
    if (!CheckoutIds.isFromJournal(order.holdId())) {
      return withoutBuyer(order);
    }
    CheckoutEntry placed = placing(order.number());
    return view(order, idOf(placed), placed.checkout().customer(), placed.checkout().reference());
  }

  /** Whether an order has taken units of a pool, whatever its product uses today. */
  public boolean hasTakenFrom(String pool, LoggedOrder order) {
    if (!CheckoutIds.isFromJournal(order.holdId())) {
      return false;
    }
    CheckoutRow checkout = placing(order.number()).checkout();
    return PoolShare.usesOf(checkout.shares(), (int) (order.number() - checkout.firstOrder()))
        .stream()
        .anyMatch(use -> use.name().equals(pool));
  }

  /** The id of the checkout that has placed an order, or null if a purchase has. */
  public @Nullable String checkoutOf(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) ? idOf(placing(order.number())) : null;
  }

  /** About how many bytes {@link #checkoutOf} would read now. */
  public int bytesOfCheckout(OrdersSince.Sale order) {
    return CheckoutIds.isFromJournal(order.holdId()) && !hasRead(order.number())
        ? journal.bytesOfPlacing(order.number())
        : 0;
  }

  private boolean hasRead(long order) {
    return last != null && order >= last.orders() && order < last.ordersAfter();
  }

  private CheckoutEntry placing(long order) {
    if (!hasRead(order)) {
      last = journal.placing(order);
    }
    return (CheckoutEntry) requireNonNull(last).entry();
  }

  private static @Nullable String idOf(CheckoutEntry placed) {
    return placed instanceof CheckoutEntry.Purchased ? null : placed.checkout().id().toString();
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
