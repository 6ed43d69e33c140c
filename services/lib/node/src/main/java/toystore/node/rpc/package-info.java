/**
 * Calls between nodes: connections, batches, the search for the leader of a group, and the handlers
 * of messages.
 */
@NullMarked
package toystore.node.rpc;

import org.jspecify.annotations.NullMarked;
