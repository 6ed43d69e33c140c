package toystore.protocol.api;

/**
 * One change in the feed.
 *
 * @param id the place from which a reader continues after this event
 * @param type for example {@code checkout.reserved} or {@code order.placed}
 * @param data a {@link FullOrder} for {@link #ORDER_PLACED}, a {@link Cancellation} for {@link
 *     #ORDER_CANCELLED}, and a {@link Checkout} for the types that begin with {@code checkout.}
 */
public record FeedEvent(String id, String type, Object data) {
  public static final String ORDER_PLACED = "order.placed";
  public static final String ORDER_CANCELLED = "order.cancelled";
  public static final int MAX_PAGE = 1_000;
}
