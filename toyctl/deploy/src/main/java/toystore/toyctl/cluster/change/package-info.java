/** Changes a store while it serves clients: moves leadership, and restarts all nodes. */
@NullMarked
package toystore.toyctl.cluster.change;

import org.jspecify.annotations.NullMarked;
