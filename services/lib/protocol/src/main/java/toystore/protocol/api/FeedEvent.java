package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One change in the feed.
 *
 * @param id the place from which a reader continues after this event
 * @param type for example {@code checkout.reserved} or {@code order.placed}
 * @param data what has changed; test its class with {@code instanceof}
 * @param time when it happened by the leader's wall clock, as an RFC 3339 time in UTC. The feed
 *     always has it. Only the sequence of the feed tells what came first
 */
public record FeedEvent(String id, String type, Data data, @Added @Nullable String time) {
  public static final String POOL_DRAWN = "pool.drawn";
  public static final String ORDER_PLACED = "order.placed";
  public static final String ORDER_CANCELLED = "order.cancelled";
  public static final String ORDER_REFUNDED = "order.refunded";
  public static final String TICKET_ADMITTED = "ticket.admitted";
  public static final String TICKET_UNDONE = "ticket.undone";
  public static final String TICKET_REPLACED = "ticket.replaced";
  public static final int MAX_PAGE = 1_000;

  /**
   * The content of an event. It is an {@link Order} for {@link #ORDER_PLACED}, a {@link Refund} for
   * {@link #ORDER_CANCELLED} and {@link #ORDER_REFUNDED}, and a {@link Draw} for {@link
   * #POOL_DRAWN}. The types that begin with {@code checkout.} have a {@link Checkout}, and those
   * with {@code ticket.} a {@link TicketEvent}.
   */
  public sealed interface Data permits Order, Refund, Checkout, TicketEvent, Draw, Unknown {}

  /** The content of a type of event that a later release has added. Skip such an event. */
  public record Unknown(@JsonValue JsonNode json) implements Data {}
}
