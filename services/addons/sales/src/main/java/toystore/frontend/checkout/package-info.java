/** Checkouts, cancellations, and the purchases that count for the limits of a customer. */
@NullMarked
package toystore.frontend.checkout;

import org.jspecify.annotations.NullMarked;
