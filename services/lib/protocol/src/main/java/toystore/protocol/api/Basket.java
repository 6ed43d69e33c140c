package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /checkouts}.
 *
 * @param customer the shop's name for the buyer; a product with a limit needs one
 * @param reference the shop's name for this purchase, such as the number of a cart
 * @param expiresIn the seconds for which the units are reserved; null for the default
 * @param expectedTotal the store refuses the basket if its total is another one
 * @param confirm whether the orders are placed at once
 * @param waits true if the checkout joins the queue of its pool, otherwise null
 * @param paidBy how the seller's own staff took the money, such as {@code cash}; null for the shop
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

  /** The longest life of a reservation, with all its extensions. */
  public static final int MAX_SECONDS = 86_400;

  /** The most extensions of one checkout. Those that do not move its deadline count too. */
  public static final int MAX_EXTENSIONS = 2_000;

  /** Some units of one product. */
  public record Line(String name, int quantity) {}

  public Basket {
    lines = List.copyOf(lines);
    waits = Boolean.TRUE.equals(waits) ? waits : null;
  }

  /** A basket without options. */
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

  /** This basket waits for its turn if it cannot be reserved at once. It needs a customer. */
  public Basket waiting() {
    return new Basket(lines, customer, reference, expiresIn, expectedTotal, confirm, true, paidBy);
  }

  /** Staff take the money, and the takings count it under this label. It needs the role sell. */
  public Basket withPaidBy(@Nullable String label) {
    return new Basket(lines, customer, reference, expiresIn, expectedTotal, confirm, waits, label);
  }
}
