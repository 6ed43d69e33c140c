/** A client that reads the status, the orders and the journal of individual nodes. */
@NullMarked
package toystore.toyctl.cluster.nodes;

import org.jspecify.annotations.NullMarked;
