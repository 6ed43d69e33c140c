/** Checkouts, purchases with a customer and cancellations: their rules, tables and routes. */
@NullMarked
package toystore.sales.order.checkout;

import org.jspecify.annotations.NullMarked;
