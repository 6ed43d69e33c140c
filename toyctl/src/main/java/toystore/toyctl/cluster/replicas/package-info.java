/**
 * Reads and compares the orders that individual replicas store, whether the replicas run or not.
 */
@NullMarked
package toystore.toyctl.cluster.replicas;

import org.jspecify.annotations.NullMarked;
