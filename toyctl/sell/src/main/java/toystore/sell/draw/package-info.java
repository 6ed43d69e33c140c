/**
 * Checks that a pool's queue served its waiting checkouts in the order that the random draw at the
 * opening gave them.
 */
@NullMarked
package toystore.sell.draw;

import org.jspecify.annotations.NullMarked;
