package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;

import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.OrderCancelled;

/**
 * The totals of the refunds that a set of orders gets in a call-off. See {@link
 * toystore.protocol.api.CallOff}.
 */
record RefundSums(long orders, long tickets, Paid parts, long owedCents) {
  static final RefundSums NONE = new RefundSums(0, 0, Paid.NOTHING, 0);

  /**
   * Returns the totals of one refund that is already in the journal.
   *
   * @param byHand whether staff took the money for the order
   */
  static RefundSums of(OrderCancelled made, boolean byHand) {
    int tickets = made.cancellation().quantity() + made.cancellation().remaining();
    RefundRow row = requireNonNull(made.refund());
    Paid parts = row.parts();
    if (parts != null) {
      // "parts" says how much of the refund the shop pays, and how much staff pay. The staff's
      // amount is owed to the buyer unless staff have already paid it.
      //
      // If the shop took none of the order's money, the totals count all refunded money as the
      // staff's, even if "parts" names the shop as a payer. That can happen if a client made the
      // refund: a call-off recognizes its refunds only by a label in their field "once", and a
      // client can put that label on a refund of its own, with any payer.
      boolean shopTook = requireNonNull(made.from().paid()).shop() > 0;
      long owed = row.payBack() || made.isOwed() ? parts.staff() : 0;
      return new RefundSums(
          1, tickets, shopTook ? parts : new Paid(0, parts.money(), parts.free()), owed);
    }
    boolean owed = made.isOwed();
    String label = byHand || owed ? PaidBy.COUNTER : row.payBack() ? null : PaidBy.FREE;
    return new RefundSums(1, tickets, Paid.under(label, row.cents()), owed ? row.cents() : 0);
  }

  long cents() {
    return parts.total();
  }

  RefundSums plus(RefundSums other) {
    return new RefundSums(
        orders + other.orders,
        tickets + other.tickets,
        parts.plus(other.parts),
        owedCents + other.owedCents);
  }
}
