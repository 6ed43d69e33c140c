/** The simulated buyers with which a store warms up its JVMs before a sale opens. */
@NullMarked
package toystore.rehearsal.crowd;

import org.jspecify.annotations.NullMarked;
