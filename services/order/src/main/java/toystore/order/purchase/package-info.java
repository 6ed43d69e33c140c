/** Purchases without a customer: their holds, their place in the log, and their routes. */
@NullMarked
package toystore.order.purchase;

import org.jspecify.annotations.NullMarked;
