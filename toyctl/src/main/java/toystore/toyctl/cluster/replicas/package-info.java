/** The orders that each single replica has, whether it runs or not. */
@NullMarked
package toystore.toyctl.cluster.replicas;

import org.jspecify.annotations.NullMarked;
