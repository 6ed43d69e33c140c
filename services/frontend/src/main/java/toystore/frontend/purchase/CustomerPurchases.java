package toystore.frontend.purchase;

import toystore.internal.http.ApiException;
import toystore.internal.message.purchase.PurchaseRequest;

/**
 * Executes purchases whose request includes a customer id. These purchases count towards
 * per-customer limits, so they are recorded in the journal.
 */
@FunctionalInterface
public interface CustomerPurchases {
  /**
   * Places the order.
   *
   * @throws ApiException if the purchase is refused, or its outcome is unknown
   */
  PurchaseRequest.Placed buy(PurchaseRequest purchase, String customer) throws InterruptedException;
}
