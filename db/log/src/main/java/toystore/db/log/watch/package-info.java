/**
 * Detects that a member is stuck: its process still runs, but it makes no progress. Every engine
 * uses these classes.
 */
@NullMarked
package toystore.db.log.watch;

import org.jspecify.annotations.NullMarked;
