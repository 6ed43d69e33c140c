/**
 * The services that the order leader provides to all features: proposing commands, creating hold
 * ids, and running periodic tasks.
 */
@NullMarked
package toystore.order.log.leader;

import org.jspecify.annotations.NullMarked;
