package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The machine-readable details of an error with status 409. They are fields of the error object in
 * the response. Each field except {@code reason} is filled only for the reasons to which it
 * applies.
 *
 * @param lines the products and pools that lack stock, or whose limit per customer would be
 *     exceeded
 * @param total the total price of the basket at the current prices
 * @param remaining the number of units of the order that can still be cancelled
 * @param opensAt when the sale opens, as an RFC 3339 time in UTC
 * @param cause why an expired checkout could not be confirmed when its payment arrived late
 * @param ticket the ticket that was refused
 * @param remainingAmount the amount that can still be refunded for the order
 */
public record Refusal(
    Reason reason,
    @Added @Nullable List<Line> lines,
    @Added @Nullable BigDecimal total,
    @Added @Nullable Integer remaining,
    @Added @Nullable String opensAt,
    @Added @Nullable Reason cause,
    @Added @Nullable Ticket ticket,
    @Added @Nullable BigDecimal remainingAmount) {
  /** Creates a refusal that has only a reason. */
  public static Refusal of(Reason reason) {
    return new Refusal(reason, null, null, null, null, null, null, null);
  }

  /** Creates the refusal of a request about a ticket. */
  public static Refusal of(Reason reason, Ticket ticket) {
    Integer remaining = reason == Reason.TOO_MANY ? 0 : null;
    return new Refusal(reason, null, null, remaining, null, null, ticket, null);
  }

  /** A product or pool of which the request wants more units than its stock or its limit allows. */
  public record Line(String name, int wanted, long available) {}

  /** The values of {@code error.reason}. */
  public enum Reason implements Coded {
    OUT_OF_STOCK,
    LIMIT_EXCEEDED,
    PRICE_CHANGED,
    CONFIRMED,
    RELEASED,
    EXPIRED,
    TOO_MANY,
    BELOW_ZERO,
    VERSION_CHANGED,
    NOT_OPEN,
    CLOSED,
    OTHERS_WAITING,
    ALREADY_WAITING,
    QUEUE_FULL,
    WAITING,
    IN_USE,
    /** A product is retired. This value appears only as a {@link Refusal#cause}. */
    RETIRED,
    REPLACED,
    CANCELLED,
    WRONG_PLACE,
    ALREADY_ADMITTED,
    NOT_ADMITTED,
    TOO_MUCH,
    ALREADY_REFUNDED,

    /**
     * The order proof in the request does not match the order that has this number. A restore may
     * have lost the original order and reused its number.
     */
    WRONG_ORDER,
    /**
     * The change of a product or pool could lead to overselling, or to admitting a ticket twice.
     * The store accepts it only with the field {@code allow_oversell}.
     */
    WOULD_OVERSELL;

    @Override
    @SuppressWarnings("EnumOrdinal") // ordinals are stable: constants are only appended
    public int code() {
      return ordinal();
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
