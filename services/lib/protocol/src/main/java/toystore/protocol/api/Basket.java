package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to create a checkout: the body of {@code POST /checkouts}.
 *
 * @param customer the shop's identifier for the buyer. It is required if a product has a limit per
 *     customer
 * @param reference the shop's identifier for this checkout, such as the number of a cart
 * @param expiresIn the number of seconds for which the units are reserved; null for the default
 * @param expectedTotal if not null, the store refuses the basket unless its total price is this
 *     amount
 * @param confirm whether the orders are placed at once, without a reservation
 * @param waits true if the checkout waits in the queue of its pool when it cannot be reserved at
 *     once; otherwise null
 * @param paidBy the payment method if the seller's own staff took the money, such as {@code cash};
 *     null if the online shop took it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Basket(
    List<Line> lines,
    @Nullable String customer,
    @Nullable String reference,
    @Nullable Integer expiresIn,
    @Nullable BigDecimal expectedTotal,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean confirm,
    @Added @JsonProperty("wait") @Nullable Boolean waits,
    @Added @Nullable String paidBy) {
  public static final int MAX_LINES = 2_000;
  public static final int DEFAULT_SECONDS = 600;

  /** The maximum lifetime of a reservation in seconds, including all its extensions. */
  public static final int MAX_SECONDS = 86_400;

  /**
   * The maximum number of requests to extend one checkout. A request counts even if it does not
   * move the deadline.
   */
  public static final int MAX_EXTENSIONS = 2_000;

  /** One line of a basket: a product and the number of units to buy. */
  public record Line(String name, int quantity) {}

  public Basket {
    lines = List.copyOf(lines);
    waits = Boolean.TRUE.equals(waits) ? waits : null;
  }

  /** Creates a basket with these lines and no options. */
  public static Basket of(Line... lines) {
    return new Basket(List.of(lines), null, null, null, null, false, null, null);
  }

  public Basket forCustomer(String name) {
    return new Basket(lines, name, reference, expiresIn, expectedTotal, confirm, waits, paidBy);
  }

  public Basket withReference(String text) {
    return new Basket(lines, customer, text, expiresIn, expectedTotal, confirm, waits, paidBy);
  }

  public Basket expiringIn(int seconds) {
    return new Basket(lines, customer, reference, seconds, expectedTotal, confirm, waits, paidBy);
  }

  public Basket expectingTotal(BigDecimal total) {
    return new Basket(lines, customer, reference, expiresIn, total, confirm, waits, paidBy);
  }

  public Basket confirmedAtOnce() {
    return new Basket(lines, customer, reference, expiresIn, expectedTotal, true, waits, paidBy);
  }

  /**
   * Returns a copy that waits in the queue of its pool if it cannot be reserved at once. Such a
   * basket must have a customer.
   */
  public Basket waiting() {
    return new Basket(lines, customer, reference, expiresIn, expectedTotal, confirm, true, paidBy);
  }

  /**
   * Returns a copy for a sale in which the seller's staff take the money. The label is the payment
   * method, such as {@code cash}, under which the daily {@link Takings} list the money. The client
   * needs the role {@code sell}.
   */
  public Basket withPaidBy(@Nullable String label) {
    return new Basket(lines, customer, reference, expiresIn, expectedTotal, confirm, waits, label);
  }
}
