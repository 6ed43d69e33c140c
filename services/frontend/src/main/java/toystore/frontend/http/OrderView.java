package toystore.frontend.http;

import io.helidon.webserver.http.ServerRequest;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoded;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.InputLimits;
import toystore.node.access.AccessControl;
import toystore.node.http.RequestParameters;

/** How much of each order a client asks for, and may see. */
public enum OrderView {
  PLAIN,
  FULL,
  /** The full view with the checkout, the customer and the reference. */
  WITH_BUYERS;

  public static OrderView of(ServerRequest request) {
    if (!RequestParameters.wantsFullView(request)) {
      return PLAIN;
    }
    return AccessControl.maySell(request) ? WITH_BUYERS : FULL;
  }

  /** The read of one order in this view. A full order has its cancelled units. */
  public CallRequest<?, ? extends Encoded<?>> order(long number) {
    var one = new OrderCalls.OneOrder(number, this == WITH_BUYERS, this != PLAIN);
    return this == PLAIN ? OrderCalls.ORDER.with(one) : OrderCalls.FULL_ORDER.with(one);
  }

  /**
   * The read of a page of orders in this view.
   *
   * @param after null to begin with the first order that is not archived
   * @param withCancelled whether a full order has its cancelled units, which an event has not
   */
  public CallRequest<?, ? extends Encoded<?>> page(
      @Nullable Long after, int limit, boolean withCancelled) {
    return range(after, limit, 0, withCancelled);
  }

  /** Like {@link #page}, for so many of the newest orders. */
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
