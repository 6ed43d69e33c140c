/** Assembles the parts of the sales add-on that run in an order replica. */
@NullMarked
package toystore.sales.order;

import org.jspecify.annotations.NullMarked;
