/**
 * The front end's routes for checkouts, for cancellations, and for the purchases that count towards
 * a customer's limits.
 */
@NullMarked
package toystore.sales.frontend.checkout;

import org.jspecify.annotations.NullMarked;
