package toystore.toyctl.cli.calloff;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.Refund;

/**
 * What the buyers of one product get. The box office has the same rule, so that either can continue
 * what the other began.
 *
 * @param each the money for each ticket, which stays valid; null if the tickets are cancelled
 */
record RefundChoice(@Nullable BigDecimal each) {
  static final RefundChoice CANCEL = new RefundChoice(null);

  /** The tickets of an order that are concerned, and the money for them. */
  record Due(int tickets, BigDecimal amount) {}

  boolean cancels() {
    return each == null;
  }

  boolean exceedsPriceOf(FullOrder order) {
    return each != null && each.compareTo(order.unitPrice().amount()) > 0;
  }

  /** Whether this choice would have made that refund, after those before it. */
  boolean wouldHaveMade(Refund made, FullOrder order, List<Refund> before) {
    Due due = due(order, before);
    return due != null
        && cancels() == (made.quantity() > 0)
        && due.amount().compareTo(made.amount()) == 0;
  }

  /** What an order gets after its earlier cancellations, or null if it gets nothing. */
  @Nullable Due due(FullOrder order, List<Refund> earlier) {
    int tickets = earlier.isEmpty() ? order.quantity() : earlier.getLast().remaining();
    BigDecimal price = order.unitPrice().amount();
    BigDecimal left =
        earlier.stream()
            .map(Refund::amount)
            .reduce(price.multiply(BigDecimal.valueOf(order.quantity())), BigDecimal::subtract);
    BigDecimal amount =
        (each == null ? price : each).multiply(BigDecimal.valueOf(tickets)).min(left);
    return (cancels() ? tickets == 0 : amount.signum() == 0) ? null : new Due(tickets, amount);
  }
}
