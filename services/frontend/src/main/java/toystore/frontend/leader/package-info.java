/** How a request reaches a leader, or any order replica if it only reads. */
@NullMarked
package toystore.frontend.leader;

import org.jspecify.annotations.NullMarked;
