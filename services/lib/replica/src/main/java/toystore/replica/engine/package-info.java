/** Selects the engine of a member's log, and moves the log to another engine. */
@NullMarked
package toystore.replica.engine;

import org.jspecify.annotations.NullMarked;
