package toystore.client;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Order;
import toystore.protocol.api.Restore;

/**
 * A result of {@link ToyStore#follow}.
 *
 * @param restored null, unless a restore has lost the caller's orders from {@link
 *     Restore#firstOrder} on. The caller discards them; {@code orders} has their successors
 * @param orders empty only if the caller has all orders
 * @param next where the next call continues
 */
public record FollowedOrders(@Nullable Restore restored, List<Order> orders, Position next) {
  /**
   * What a reader keeps between two calls.
   *
   * @param after the number of the last order that it has, or -1
   * @param restoredMs the time of the last restore that it knows, or 0
   */
  public record Position(long after, long restoredMs) {
    /** Before the first order that is not archived. */
    public static final Position START = new Position(-1, 0);
  }

  public FollowedOrders {
    orders = List.copyOf(orders);
  }
}
