package toystore.internal.stored.checkout;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The payment labels, such as "cash" or "card", which say how the seller's own staff took or
 * returned money. A payment without a label was handled by the online shop.
 */
public final class PaidBy {

  /** The longest label, in characters. */
  public static final int MAX_LENGTH = 32;

  /**
   * The label of a refund that staff still have to pay. Only the store itself assigns this label.
   */
  public static final String OWED = "owed";

  public static final String FREE = "free";

  public static final String CARD = "card";

  /**
   * The error message for a request whose {@code by_card} covers the whole amount, so that nothing
   * is left for the label in {@code paid_by}.
   */
  public static final String TOO_MUCH_BY_CARD =
      "by_card must be less than the money that the buyer gets back, because the rest counts under paid_by";

  /** The label of money that staff took or returned without giving a method of payment. */
  public static final String COUNTER = "counter";

  private static final Pattern AT_COUNTER = Pattern.compile("counter:(cash|card|free)(:|\\z)");

  private static final List<String> KNOWN = List.of("cash", CARD, FREE, OWED, COUNTER);

  private PaidBy() {}

  /**
   * Returns a label as the store keeps it: without surrounding spaces, and in lower case if it is
   * one of the predefined labels.
   */
  public static String canonical(String typed) {
    String label = typed.strip();
    return KNOWN.stream().filter(label::equalsIgnoreCase).findFirst().orElse(label);
  }

  /**
   * Returns whether a label means that no money was paid. The label is normalized first, because
   * release 1.3.0 stored labels as they were typed.
   */
  public static boolean isFree(@Nullable String label) {
    return label != null && canonical(label).equals(FREE);
  }

  /**
   * Returns the label of a checkout, or null if it has none. The box office of release 1.2.0 stored
   * the label in the checkout's reference, so that field is the fallback.
   */
  public static @Nullable String of(CheckoutRow checkout) {
    return checkout.paidBy() != null ? checkout.paidBy() : inReference(checkout.reference());
  }

  /**
   * Returns the payment label that the box office of release 1.2.0 encoded in a checkout's
   * reference, or null if the reference contains none. This label applies only if the checkout has
   * no label of its own.
   */
  public static @Nullable String inReference(@Nullable String reference) {
    if (reference == null) {
      return null;
    }
    Matcher counter = AT_COUNTER.matcher(reference);
    return counter.lookingAt()
        ? counter.group(1)
        : reference.startsWith("exchange:") ? COUNTER : null;
  }

  /**
   * Returns the label under which a cancellation's money is booked, or null if the shop pays it
   * back. The cancellation of an exchange has the same label as the exchange's checkout.
   *
   * @param ofOrder returns the label of the order, which applies if the refund has no label of its
   *     own
   */
  public static @Nullable String of(
      @Nullable RefundRow refund, Supplier<@Nullable String> ofOrder) {
    if (refund == null || refund.payBack()) {
      return null;
    }
    return refund.paidBy() != null || refund.exchange() != null
        ? refund.paidBy()
        : requireNonNullElse(ofOrder.get(), COUNTER);
  }
}
