/** Puts the add-on's parts of an order replica together. */
@NullMarked
package toystore.sales.order;

import org.jspecify.annotations.NullMarked;
