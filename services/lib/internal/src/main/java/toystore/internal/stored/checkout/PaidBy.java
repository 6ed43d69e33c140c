package toystore.internal.stored.checkout;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The labels that say how the seller's own staff moved money. Without one, the shop did. */
public final class PaidBy {

  /** The longest label, in characters. */
  public static final int MAX_LENGTH = 32;

  /** Refunds that staff have yet to pay. Only the store gives this label. */
  public static final String OWED = "owed";

  public static final String FREE = "free";

  public static final String CARD = "card";

  /** Refuses a request whose part by card leaves nothing for its own label. */
  public static final String TOO_MUCH_BY_CARD =
      "by_card must be less than the money that the buyer gets back, because the rest counts under paid_by";

  /** Money that staff moved without saying how. */
  public static final String COUNTER = "counter";

  private static final Pattern AT_COUNTER = Pattern.compile("counter:(cash|card|free)(:|\\z)");

  private static final List<String> KNOWN = List.of("cash", CARD, FREE, OWED, COUNTER);

  private PaidBy() {}

  /** A label as the store keeps it: without spaces around it, and a known one in lower case. */
  public static String canonical(String typed) {
    String label = typed.strip();
    return KNOWN.stream().filter(label::equalsIgnoreCase).findFirst().orElse(label);
  }

  /** Whether no money moves under a label. Release 1.3.0 has stored labels as they were typed. */
  public static boolean isFree(@Nullable String label) {
    return label != null && canonical(label).equals(FREE);
  }

  /** The label of a checkout. The box office of release 1.2.0 put it into the reference. */
  public static @Nullable String of(CheckoutRow checkout) {
    return checkout.paidBy() != null ? checkout.paidBy() : inReference(checkout.reference());
  }

  /** The label under which a checkout with this reference and without a label counts. */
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
   * The label under which a cancellation counts. Both parts of an exchange have the same one.
   *
   * @param ofOrder returns the label of the order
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
