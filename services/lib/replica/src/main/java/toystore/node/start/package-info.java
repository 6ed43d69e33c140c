/** Finds the group of a new or restored member, and tells it from those of other histories. */
@NullMarked
package toystore.node.start;

import org.jspecify.annotations.NullMarked;
