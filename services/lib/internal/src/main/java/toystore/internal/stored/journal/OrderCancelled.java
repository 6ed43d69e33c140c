package toystore.internal.stored.journal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.UUID;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.protocol.api.PoolUse;

/**
 * A cancellation with its order, which may be archived later.
 *
 * @param refund null if the store did not know tickets yet
 */
public record OrderCancelled(
    RequestKey key, BoughtOrder from, Cancellation cancellation, @Nullable RefundRow refund)
    implements JournalEntry {

  /** Names the cancelled units of an order, and the list of its cancellations. */
  public static UUID of(long order) {
    return CheckoutIds.of("order", Long.toString(order));
  }

  /** The money that the buyer gets back. */
  public long cents() {
    return refund == null
        ? from.order().unitPriceCents() * cancellation.quantity()
        : refund.cents();
  }

  /** Whether staff have yet to pay this money when the record is made. */
  public boolean isOwed() {
    return refund != null && PaidBy.OWED.equals(refund.paidBy());
  }

  /** The cents of all parts of the refund that this record begins. */
  public long wholeCents() {
    Paid parts = refund == null ? null : refund.parts();
    return parts == null ? cents() : parts.total();
  }

  /** The record with the next part of this refund. */
  public OrderCancelled rest(String label, long cents) {
    return new OrderCancelled(
        key.ofNextPart(),
        from,
        new Cancellation(
            cancellation.orderNumber(), 0, false, cancellation.reason(), cancellation.remaining()),
        requireNonNull(refund).rest(label, cents));
  }

  /**
   * The {@link #refund}, also for a cancellation that has none.
   *
   * @param number counts the order's cancellations up to this one
   */
  public RefundRow row(IntSupplier number) {
    return refund != null
        ? refund
        : RefundRow.ofEarlier(cancellation, from.order().unitPriceCents(), number.getAsInt());
  }

  @Override
  public StockMove move(long orders) {
    if (!cancellation.restock()) {
      return JournalEntry.super.move(orders);
    }

    OrdersSince.Sale order = from.order();
    var line =
        new CheckoutRow.Line(
            order.name(), cancellation.quantity(), order.unitPriceCents(), order.productVersion());
    return new StockMove(
            StockMove.Way.SOLD_TO_ON_HAND,
            null,
            orders,
            List.of(line),
            order,
            from.uses() == null ? null : shares())
        .in(refund == null ? null : refund.exchange());
  }

  /** The cancelled units of pools. */
  public List<PoolShare> shares() {
    return requireNonNullElse(from.uses(), List.<PoolUse>of()).stream()
        .map(use ->
            new PoolShare(
                use.name(),
                use.quantity() * cancellation.quantity(),
                List.of(new PoolShare.Part(0, use.quantity()))))
        .toList();
  }

  @Override
  public int bytes() {
    return ByteBudget.FIXED
        + 2 * ByteBudget.of(from.order().name())
        + ByteBudget.of(from.customer())
        + 2 * PoolShare.bytes(shares())
        + ByteBudget.of(cancellation.reason())
        + (refund == null ? 0 : refund.bytes());
  }
}
