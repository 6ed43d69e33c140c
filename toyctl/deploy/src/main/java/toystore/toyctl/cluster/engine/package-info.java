/** Moves a stopped store to another engine of the replicated logs. */
@NullMarked
package toystore.toyctl.cluster.engine;

import org.jspecify.annotations.NullMarked;
