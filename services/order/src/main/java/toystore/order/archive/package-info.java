/**
 * The endpoints with which an operator drops archived orders from the store, and the checks that
 * come before a drop.
 */
@NullMarked
package toystore.order.archive;

import org.jspecify.annotations.NullMarked;
