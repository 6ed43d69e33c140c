/** Selects the engine of a member's Raft log, and moves that log to another engine. */
@NullMarked
package toystore.replica.engine;

import org.jspecify.annotations.NullMarked;
