/** Puts the add-on's parts of an order replica together. */
@NullMarked
package toystore.order.sales;

import org.jspecify.annotations.NullMarked;
