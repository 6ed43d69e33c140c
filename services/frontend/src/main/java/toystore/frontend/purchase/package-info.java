/** Purchases of one product, and the queries for the orders that they place. */
@NullMarked
package toystore.frontend.purchase;

import org.jspecify.annotations.NullMarked;
