package toystore.protocol.api;

import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * A {@link Cancellation} in the full view of the feed, with what a refund needs of its order.
 *
 * @param checkout the id of the checkout that has placed the order, if one has
 */
public record FullCancellation(
    long orderNumber,
    int quantity,
    boolean restock,
    @Nullable String reason,
    int remaining,
    String name,
    Price unitPrice,
    @Added @Nullable String checkout,
    @Added @Nullable String customer) {
  /** The fields of the plain view. */
  public Cancellation plain() {
    return new Cancellation(orderNumber, quantity, restock, reason, remaining);
  }
}
