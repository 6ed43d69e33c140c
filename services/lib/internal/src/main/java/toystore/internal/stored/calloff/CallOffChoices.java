package toystore.internal.stored.calloff;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says for each product how a call-off compensates its buyers. The seller chooses either to cancel
 * and refund the tickets, or to refund each ticket its fair share or a fixed amount.
 *
 * @param named the choices for individual products
 * @param others the choice for all other products, or null if the seller has made none
 */
public record CallOffChoices(List<Named> named, @Nullable Choice others) {
  public static final CallOffChoices NONE = new CallOffChoices(List.of(), null);

  public static final int MAX_NAMED = 1_000;

  /**
   * The compensation for the tickets of one product. If neither field is set, the tickets are
   * cancelled and refunded.
   *
   * @param fairShare whether each ticket is refunded its fair share: the part of its price that
   *     belongs to the evening that is called off
   * @param eachCents the amount that is refunded for each ticket. The tickets stay valid
   */
  public record Choice(boolean fairShare, @Nullable Long eachCents) {
    public static final Choice CANCEL = new Choice(false, null);
    public static final Choice FAIR_SHARE = new Choice(true, null);

    public static Choice each(long cents) {
      return new Choice(false, cents);
    }

    /** Returns the name of this choice in the API. */
    public String word() {
      return fairShare ? "fair_share" : eachCents == null ? "cancel" : "refund";
    }
  }

  public record Named(String product, Choice choice) {}

  /** Returns the choice that applies to a product, or null if the seller has made none. */
  public @Nullable Choice of(String product) {
    return named.stream()
        .filter(each -> each.product.equals(product))
        .map(Named::choice)
        .findFirst()
        .orElse(others);
  }

  /**
   * Merges these choices with later ones. A later choice applies only to a product that has no
   * choice yet.
   */
  public CallOffChoices and(CallOffChoices later) {
    return new CallOffChoices(
        Stream.concat(named.stream(), later.named.stream().filter(each -> of(each.product) == null))
            .toList(),
        others == null ? later.others : others);
  }

  public boolean hasFairShare() {
    return Choice.FAIR_SHARE.equals(others);
  }
}
