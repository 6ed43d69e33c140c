package toystore.order.archive;

import java.util.UUID;

/** What the decisions about purchases and holds need to know of an order, archived or not. */
public interface PlacedOrder {
  long number();

  /** The version of the product after the hold of this order. */
  long productVersion();

  /** Whether this order refers to the hold. */
  boolean refersTo(UUID hold);

  /**
   * Whether this order has the given product and quantity.
   *
   * @param wantedName the canonical name of the product
   */
  boolean matches(String wantedName, int wantedQuantity);
}
