package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One event in the feed, which lists all changes of checkouts and orders.
 *
 * @param id the cursor with which a reader continues the feed after this event
 * @param type for example {@code checkout.reserved} or {@code order.placed}
 * @param data the content of the event. Its class depends on the type (see {@link Data}), so test
 *     it with {@code instanceof}
 * @param time when the change happened by the leader's wall clock, as an RFC 3339 time in UTC. It
 *     is never null in an event from the feed. Do not sort events by it, because only their
 *     sequence in the feed shows which came first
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
   * Creates an event.
   *
   * <p>The annotations on {@code data} make Jackson choose the class of {@code data} by the field
   * {@code type} when it deserializes an event. They are on this constructor parameter only, so
   * that they do not affect serialization. During serialization, they would make Jackson derive
   * {@code type} from the class of {@code data}. That would be wrong, because several event types
   * use the same class.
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
   * #POOL_DRAWN}. It is a {@link Checkout} for the types that begin with {@code checkout.}, and a
   * {@link TicketEvent} for the types that begin with {@code ticket.}.
   */
  public sealed interface Data permits Order, Refund, Checkout, TicketEvent, Draw, Unknown {}

  /**
   * The content of an event whose type this library does not know, because a later release of the
   * store has added it. Skip such an event.
   *
   * @param fields the JSON object, whose values are strings, numbers, booleans, lists and maps
   */
  public record Unknown(@JsonValue Map<String, Object> fields) implements Data {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Unknown {}
  }
}
