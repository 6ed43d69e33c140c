package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * An order, with its price and the number of its cancelled units. The fields {@code checkout},
 * {@code customer} and {@code reference} are filled only for a client with at least the role {@code
 * sell}. The fields {@code paidBy}, {@code exchangeOf} and {@code refunded} are filled only by
 * {@code /reports/orders}.
 *
 * @param placedAt when the order was placed, in UTC, for example {@code 2026-12-23T04:10:05.120Z}
 * @param cancelled the number of units that have been cancelled so far; null in an event of the
 *     feed
 * @param proof identifies this order. Send it with later requests that change the order, because a
 *     restore can give the same number to another order
 * @param paidBy the payment method if the seller's staff took the money, such as {@code cash}
 * @param exchangeOf the number of the order whose tickets were exchanged for this order
 * @param refunded the sum of all refunds of this order so far
 */
public record Order(
    long number,
    String name,
    int quantity,
    Price unitPrice,
    String placedAt,
    @Added @Nullable String checkout,
    @Added @Nullable String customer,
    @Added @Nullable String reference,
    @Added @Nullable Integer cancelled,
    @Added @Nullable String proof,
    @Added @Nullable String paidBy,
    @Added @Nullable Long exchangeOf,
    @Added @Nullable BigDecimal refunded)
    implements FeedEvent.Data {

  /** Returns a copy of this order with the given number of cancelled units. */
  public Order withCancelled(int units) {
    return new Order(
        number,
        name,
        quantity,
        unitPrice,
        placedAt,
        checkout,
        customer,
        reference,
        units,
        proof,
        paidBy,
        exchangeOf,
        refunded);
  }
}
