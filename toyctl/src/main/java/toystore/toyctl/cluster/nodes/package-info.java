/** A client that reads the status and the order log of individual nodes. */
@NullMarked
package toystore.toyctl.cluster.nodes;

import org.jspecify.annotations.NullMarked;
