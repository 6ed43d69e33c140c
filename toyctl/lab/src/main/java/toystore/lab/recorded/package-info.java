/**
 * A recorded experiment with the reference system, and its test cases, which this store repeats.
 */
@NullMarked
package toystore.lab.recorded;

import org.jspecify.annotations.NullMarked;
