/** The checks and routes with which an operator drops archived orders. */
@NullMarked
package toystore.order.archive;

import org.jspecify.annotations.NullMarked;
