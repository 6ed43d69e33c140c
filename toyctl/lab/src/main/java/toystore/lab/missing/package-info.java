/**
 * Throwaway stores that lack one part, such as fsync, and the faults after which these stores break
 * a promise.
 */
@NullMarked
package toystore.lab.missing;

import org.jspecify.annotations.NullMarked;
