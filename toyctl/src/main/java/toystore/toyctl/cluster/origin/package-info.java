/** Explains how an order came into the order log, from what each node knows about it. */
@NullMarked
package toystore.toyctl.cluster.origin;

import org.jspecify.annotations.NullMarked;
