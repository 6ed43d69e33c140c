/** Finds the group of a new or restored member, and tells it from those of other histories. */
@NullMarked
package toystore.replica.start;

import org.jspecify.annotations.NullMarked;
