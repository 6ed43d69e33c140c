/** Checkouts, purchases with a customer and cancellations: their rules, tables and routes. */
@NullMarked
package toystore.order.checkout;

import org.jspecify.annotations.NullMarked;
