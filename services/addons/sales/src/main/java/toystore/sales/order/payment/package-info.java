/** Who has taken the money of an order, also through exchanges. */
@NullMarked
package toystore.sales.order.payment;

import org.jspecify.annotations.NullMarked;
