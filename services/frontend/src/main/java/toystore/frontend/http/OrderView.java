package toystore.frontend.http;

import io.helidon.webserver.http.ServerRequest;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoded;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.InputLimits;
import toystore.node.access.AccessControl;
import toystore.node.http.RequestParameters;

/**
 * The level of detail in which orders are returned. It depends on the view that the client asks for
 * and on the client's permissions.
 */
public enum OrderView {
  PLAIN,
  FULL,
  /** The full view plus each order's checkout, customer and reference. */
  WITH_BUYERS;

  public static OrderView of(ServerRequest request) {
    if (!RequestParameters.wantsFullView(request)) {
      return PLAIN;
    }
    return AccessControl.maySell(request) ? WITH_BUYERS : FULL;
  }

  /**
   * Builds the call that reads one order in this view. The full views include the order's cancelled
   * units.
   */
  public CallRequest<?, ? extends Encoded<?>> order(long number) {
    var one = new OrderCalls.OneOrder(number, this == WITH_BUYERS, this != PLAIN);
    return this == PLAIN ? OrderCalls.ORDER.with(one) : OrderCalls.FULL_ORDER.with(one);
  }

  /**
   * Builds the call that reads a page of orders in this view.
   *
   * @param after the number of the last order before the page, or null to begin with the first
   *     order that is not archived
   * @param withCancelled whether the full views include each order's cancelled units. Event streams
   *     pass false
   */
  public CallRequest<?, ? extends Encoded<?>> page(
      @Nullable Long after, int limit, boolean withCancelled) {
    return range(after, limit, 0, withCancelled);
  }

  /** Like {@link #page}, but reads the newest {@code count} orders. */
  public CallRequest<?, ? extends Encoded<?>> newest(int count, boolean withCancelled) {
    return range(null, InputLimits.DEFAULT_LIMIT, count, withCancelled);
  }

  private CallRequest<?, ? extends Encoded<?>> range(
      @Nullable Long after, int limit, int newest, boolean withCancelled) {
    var range =
        new OrderCalls.OrderRange(
            after, limit, newest, this == WITH_BUYERS, withCancelled && this != PLAIN);
    return this == PLAIN ? OrderCalls.ORDERS.with(range) : OrderCalls.FULL_ORDERS.with(range);
  }
}
