/** Queries that read through many orders, in short steps. */
@NullMarked
package toystore.sales.order.scan;

import org.jspecify.annotations.NullMarked;
