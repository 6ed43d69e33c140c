package toystore.internal.stored.order;

import java.util.UUID;
import toystore.internal.id.OrderProof;
import toystore.internal.message.purchase.PurchaseRequest;

/**
 * The facts about an order that are needed to decide purchases and holds. They are available even
 * if the order is archived.
 */
public interface PlacedOrder {
  long number();

  UUID orderId();

  /** Returns the version that the product had after the hold for this order. */
  long productVersion();

  /** Returns the proof of this order; see {@link OrderProof}. */
  String proof();

  /** Returns whether this order was placed with the given hold. */
  boolean refersTo(UUID hold);

  /**
   * Returns whether a purchase with this order's id asks for the same product and quantity as the
   * purchase that placed the order.
   */
  boolean matches(PurchaseRequest purchase);
}
