/**
 * Repeats a recorded experiment and the test cases of the reference system on this store. The
 * reference system is an earlier toy store whose answers this store must reproduce.
 */
@NullMarked
package toystore.lab.recorded;

import org.jspecify.annotations.NullMarked;
