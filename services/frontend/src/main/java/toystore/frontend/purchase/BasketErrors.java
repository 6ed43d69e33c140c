package toystore.frontend.purchase;

import toystore.internal.http.ApiException;
import toystore.internal.message.checkout.CheckoutAnswer;

/**
 * Converts the order leader's refusal of a checkout into an error of the API. Purchases need this
 * too: the leader refuses the purchase of a product with pools or sale times for the same reasons
 * as a checkout.
 */
@FunctionalInterface
public interface BasketErrors {
  /** Returns the error of the API for an unsuccessful answer. */
  ApiException error(CheckoutAnswer answer) throws InterruptedException;
}
