/** Checkouts, cancellations, and the purchases that count for the limits of a customer. */
@NullMarked
package toystore.sales.frontend.checkout;

import org.jspecify.annotations.NullMarked;
