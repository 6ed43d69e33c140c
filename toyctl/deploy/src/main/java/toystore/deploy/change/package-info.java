/** Changes a store while it serves clients: moves leadership, and restarts all nodes. */
@NullMarked
package toystore.deploy.change;

import org.jspecify.annotations.NullMarked;
