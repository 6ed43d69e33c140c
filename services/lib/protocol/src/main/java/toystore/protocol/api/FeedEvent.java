package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One change in the feed.
 *
 * @param id the place from which a reader continues after this event
 * @param type for example {@code checkout.reserved} or {@code order.placed}
 * @param data what has changed; test its class with {@code instanceof}
 * @param time when it happened by the leader's wall clock, as an RFC 3339 time in UTC. The feed
 *     always has it. Only the sequence of the feed tells what came first
 */
public record FeedEvent(
    String id,
    String type,
    @JsonTypeInfo(use = JsonTypeInfo.Id.NONE) Data data,
    @Added @Nullable String time) {
  public static final String POOL_DRAWN = "pool.drawn";
  public static final String ORDER_PLACED = "order.placed";
  public static final String ORDER_CANCELLED = "order.cancelled";
  public static final String ORDER_REFUNDED = "order.refunded";
  public static final String TICKET_ADMITTED = "ticket.admitted";
  public static final String TICKET_UNDONE = "ticket.undone";
  public static final String TICKET_REPLACED = "ticket.replaced";
  public static final int MAX_PAGE = 1_000;

  /**
   * A reader of JSON takes the class of the data from the type. Only this parameter says so,
   * because a writer would otherwise replace the type with one name for each class.
   */
  public FeedEvent(
      String id,
      String type,
      @JsonTypeInfo(
              use = JsonTypeInfo.Id.NAME,
              include = JsonTypeInfo.As.EXTERNAL_PROPERTY,
              property = "type",
              defaultImpl = Unknown.class)
          @JsonSubTypes({
            @JsonSubTypes.Type(value = Order.class, name = ORDER_PLACED),
            @JsonSubTypes.Type(
                value = Refund.class,
                names = {ORDER_CANCELLED, ORDER_REFUNDED}),
            @JsonSubTypes.Type(
                value = TicketEvent.class,
                names = {TICKET_ADMITTED, TICKET_UNDONE, TICKET_REPLACED}),
            @JsonSubTypes.Type(value = Draw.class, name = POOL_DRAWN),
            @JsonSubTypes.Type(
                value = Checkout.class,
                names = {
                  "checkout.waiting",
                  "checkout.reserved",
                  "checkout.extended",
                  "checkout.confirmed",
                  "checkout.released",
                  "checkout.expired"
                })
          })
          Data data,
      @Added @Nullable String time) {
    this.id = id;
    this.type = type;
    this.data = data;
    this.time = time;
  }

  /**
   * The content of an event. It is an {@link Order} for {@link #ORDER_PLACED}, a {@link Refund} for
   * {@link #ORDER_CANCELLED} and {@link #ORDER_REFUNDED}, and a {@link Draw} for {@link
   * #POOL_DRAWN}. The types that begin with {@code checkout.} have a {@link Checkout}, and those
   * with {@code ticket.} a {@link TicketEvent}.
   */
  public sealed interface Data permits Order, Refund, Checkout, TicketEvent, Draw, Unknown {}

  /**
   * The content of a type of event that a later release has added. Skip such an event.
   *
   * @param fields the JSON object, whose values are texts, numbers, booleans, lists and maps
   */
  public record Unknown(@JsonValue Map<String, Object> fields) implements Data {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Unknown {}
  }
}
