package toystore.protocol.api;

import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * One change in the feed.
 *
 * @param id the place from which a reader continues after this event
 * @param type for example {@code checkout.reserved} or {@code order.placed}
 * @param data a {@link FullOrder} for {@link #ORDER_PLACED}, a {@link Cancellation} for {@link
 *     #ORDER_CANCELLED}, and a {@link Checkout} for the types that begin with {@code checkout.}.
 *     The full view has a {@link FullCancellation} instead, and a {@link Draw} for {@link
 *     #POOL_DRAWN}. The view {@code all} has a {@link Refund} for {@link #ORDER_CANCELLED} and
 *     {@link #ORDER_REFUNDED}, and a {@link TicketEvent} for the types that begin with {@code
 *     ticket.}
 * @param time when it happened by the leader's wall clock, as an RFC 3339 time in UTC; null in the
 *     plain view. Only the sequence of the feed tells what came first
 */
public record FeedEvent(String id, String type, Object data, @Added @Nullable String time) {
  public static final String POOL_DRAWN = "pool.drawn";
  public static final String ORDER_PLACED = "order.placed";
  public static final String ORDER_CANCELLED = "order.cancelled";
  public static final String ORDER_REFUNDED = "order.refunded";
  public static final String TICKET_ADMITTED = "ticket.admitted";
  public static final String TICKET_UNDONE = "ticket.undone";
  public static final String TICKET_REPLACED = "ticket.replaced";
  public static final int MAX_PAGE = 1_000;

  /** An event of the plain view. */
  public FeedEvent(String id, String type, Object data) {
    this(id, type, data, null);
  }
}
