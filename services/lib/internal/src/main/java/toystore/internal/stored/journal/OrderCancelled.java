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
 * A journal entry for a cancellation. It contains a copy of the order's data, because the order
 * itself may be archived later.
 *
 * @param refund null in a record from before the store supported tickets
 */
public record OrderCancelled(
    RequestKey key, BoughtOrder from, Cancellation cancellation, @Nullable RefundRow refund)
    implements JournalEntry {

  /**
   * Returns the lookup key for an order's cancellations. The journal's index maps this key to the
   * count of the order's cancelled units, and to the list of its cancellation records.
   */
  public static UUID indexId(long order) {
    return CheckoutIds.of("order", Long.toString(order));
  }

  /** Returns the amount that this record refunds. */
  public long cents() {
    return refund == null
        ? from.order().unitPriceCents() * cancellation.quantity()
        : refund.cents();
  }

  /**
   * Returns whether staff still had to pay this amount to the buyer when the record was created.
   */
  public boolean isOwed() {
    return refund != null && PaidBy.OWED.equals(refund.paidBy());
  }

  /**
   * Returns the amount of the whole refund that begins with this record. A refund with several
   * payers has one record for each part.
   */
  public long wholeCents() {
    Paid parts = refund == null ? null : refund.parts();
    return parts == null ? cents() : parts.total();
  }

  /**
   * Returns the entry for the next part of this refund. A refund with several payers, such as the
   * shop and the staff, has one entry for each part. The new entry cancels no units, and books
   * {@code cents} under the payment label {@code label}.
   */
  public OrderCancelled nextPart(String label, long cents) {
    return new OrderCancelled(
        key.ofNextPart(),
        from,
        new Cancellation(
            cancellation.orderNumber(), 0, false, cancellation.reason(), cancellation.remaining()),
        requireNonNull(refund).nextPart(label, cents));
  }

  /**
   * Returns {@link #refund}, or builds an equivalent row for an old record that has none.
   *
   * @param number supplies the position of this cancellation among the order's cancellations,
   *     beginning with 1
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

  /** Returns the units of each pool that the cancelled tickets had taken. */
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
