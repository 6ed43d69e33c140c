/**
 * Explains how an order was placed and how it reached each replica, from the answers of the nodes.
 */
@NullMarked
package toystore.toyctl.cluster.origin;

import org.jspecify.annotations.NullMarked;
