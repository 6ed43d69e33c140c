package toystore.protocol.api;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * An order, with its price and what is cancelled of it. Only a client that may sell gets its
 * checkout, customer and reference.
 *
 * @param placedAt in UTC, for example {@code 2026-12-23T04:10:05.120Z}
 * @param cancelled the units that are cancelled by now; null in an event of the feed
 * @param proof says which order a later write means
 * @param paidBy how staff have taken the money. Only {@code /reports/orders} has this field and the
 *     next two
 * @param exchangeOf the order that was exchanged for this one
 * @param refunded the sum of all its refunds so far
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

  /** This order with the units that are cancelled. */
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
