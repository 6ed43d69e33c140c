/** Creates the threads that do periodic work until their owner interrupts them. */
@NullMarked
package toystore.db.log.threads;

import org.jspecify.annotations.NullMarked;
