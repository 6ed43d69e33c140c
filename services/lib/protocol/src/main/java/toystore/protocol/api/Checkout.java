package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A checkout as clients see it.
 *
 * @param id identifies the checkout. Anyone who knows the id may read, extend, confirm and release
 *     the checkout
 * @param expiresIn the whole seconds until the reservation expires; null unless the checkout is
 *     reserved
 * @param ahead an upper bound on the number of checkouts before this one in the queue; null if the
 *     checkout is not waiting, or has no position in the queue yet
 * @param paidBy the payment method if the seller's staff took the money, such as {@code cash}; null
 *     if the online shop took it
 * @param exchangeOf the number of the order whose tickets were exchanged for those of this
 *     checkout, or null
 */
public record Checkout(
    String id,
    State state,
    @Added @Nullable String customer,
    @Added @Nullable String reference,
    @Added @Nullable Long expiresIn,
    BigDecimal total,
    List<Line> lines,
    @Added @Nullable Long ahead,
    @Added @Nullable String paidBy,
    @Added @Nullable Long exchangeOf)
    implements FeedEvent.Data {

  public Checkout {
    lines = List.copyOf(lines);
  }

  /**
   * The state of a checkout. A new checkout is reserved, or is waiting in a queue. An expired
   * checkout can still become confirmed if its payment arrives late, but can change to no other
   * state.
   */
  public enum State implements Coded {
    RESERVED(0),
    CONFIRMED(1),
    RELEASED(2),
    EXPIRED(3),
    WAITING(4);

    private final int code;

    State(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One line of a checkout: a product, its quantity and its price.
   *
   * @param orderNumber the number of the order that this line has become; null unless the checkout
   *     is confirmed
   * @param proof the proof of the order. Send it with later requests that change the order, because
   *     a restore can give the same number to another order. Null if there is no order, or if a
   *     node of an older release has answered
   */
  public record Line(
      String name,
      int quantity,
      Price unitPrice,
      @Added @Nullable Long orderNumber,
      @Added @Nullable String proof) {}
}
