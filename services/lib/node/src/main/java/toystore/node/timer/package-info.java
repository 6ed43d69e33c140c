/** Periodic work that costs an idle node little. */
@NullMarked
package toystore.node.timer;

import org.jspecify.annotations.NullMarked;
