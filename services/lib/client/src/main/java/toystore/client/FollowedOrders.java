package toystore.client;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Order;
import toystore.protocol.api.Restore;

/**
 * A result of {@link ToyStore#follow}.
 *
 * @param restored null, unless a restore has lost orders that the caller has already read. The
 *     caller must then discard its orders from {@link Restore#firstOrder} on, and {@code orders}
 *     contains the orders that replace them
 * @param orders the next orders; empty only if the caller has all orders
 * @param next the position to pass to the next call
 */
public record FollowedOrders(@Nullable Restore restored, List<Order> orders, Position next) {
  /**
   * The state that a reader of orders keeps between two calls.
   *
   * @param after the number of the last order that the reader has received, or -1
   * @param restoredMs the time of the last restore that the reader has seen, in milliseconds since
   *     1970, or 0
   */
  public record Position(long after, long restoredMs) {
    /** The position before the first order that is not archived. */
    public static final Position START = new Position(-1, 0);
  }

  public FollowedOrders {
    orders = List.copyOf(orders);
  }
}
