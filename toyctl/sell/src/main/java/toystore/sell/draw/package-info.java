/** Checks that the turns in a pool's queue followed its draw. */
@NullMarked
package toystore.sell.draw;

import org.jspecify.annotations.NullMarked;
