package toystore.internal.stored.checkout;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Basket;

/**
 * Links the two halves of an exchange: the cancellation of the old tickets, and the checkout of the
 * new tickets. The records of both halves contain this link.
 *
 * @param order the number of the order with the old tickets
 * @param kept the units of products and pools that pass from the old tickets to the new ones. These
 *     units stay sold throughout, so neither half changes their stock
 */
public record ExchangeLink(long order, UUID checkout, List<Basket.Line> kept) {

  /**
   * Returns the quantity of the product or pool with this name in a list, or 0 if the list lacks
   * it.
   */
  public static int unitsOf(String name, @Nullable List<Basket.Line> units) {
    return units == null
        ? 0
        : units.stream()
            .filter(each -> each.name().equals(name))
            .mapToInt(Basket.Line::quantity)
            .sum();
  }

  /** Returns the size of a list of units for a {@link ByteBudget}. */
  public static int bytes(@Nullable List<Basket.Line> units) {
    return units == null ? 0 : units.stream().mapToInt(each -> ByteBudget.of(each.name())).sum();
  }
}
