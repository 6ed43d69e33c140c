/**
 * A recorded experiment with the reference system, and its test cases, which this store repeats.
 */
@NullMarked
package toystore.toyctl.chaos.recorded;

import org.jspecify.annotations.NullMarked;
