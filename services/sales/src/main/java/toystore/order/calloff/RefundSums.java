package toystore.order.calloff;

import toystore.protocol.journal.OrderCancelled;

/** What some orders get in a call-off; see {@link toystore.protocol.api.CallOff}. */
record RefundSums(long orders, long tickets, long cents, long owedCents, long byHandCents) {
  static final RefundSums NONE = new RefundSums(0, 0, 0, 0, 0);

  static RefundSums ofOrder(int tickets, long cents, boolean owed, boolean byHand) {
    return new RefundSums(1, tickets, cents, owed ? cents : 0, byHand ? cents : 0);
  }

  static RefundSums of(OrderCancelled made, boolean byHand) {
    int tickets = made.cancellation().quantity() + made.cancellation().remaining();
    return ofOrder(tickets, made.cents(), CallOffRules.isOwed(made), byHand);
  }

  RefundSums plus(RefundSums other) {
    return new RefundSums(
        orders + other.orders,
        tickets + other.tickets,
        cents + other.cents,
        owedCents + other.owedCents,
        byHandCents + other.byHandCents);
  }
}
