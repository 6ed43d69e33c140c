/**
 * Lets a new or restored member agree with the other members on the id of their group. The id
 * distinguishes this group from the groups of other histories.
 */
@NullMarked
package toystore.replica.start;

import org.jspecify.annotations.NullMarked;
