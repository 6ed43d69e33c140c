/** Selects the engine of a member's log, and moves the log to another engine. */
@NullMarked
package toystore.node.engine;

import org.jspecify.annotations.NullMarked;
