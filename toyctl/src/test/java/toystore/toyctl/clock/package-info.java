/** Lets the tests of toyctl own the time, so that they neither wait nor fail after a stall. */
@NullMarked
package toystore.toyctl.clock;

import org.jspecify.annotations.NullMarked;
