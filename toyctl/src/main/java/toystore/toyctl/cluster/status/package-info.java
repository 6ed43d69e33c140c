/** Takes a snapshot of the state of all nodes of a store. */
@NullMarked
package toystore.toyctl.cluster.status;

import org.jspecify.annotations.NullMarked;
