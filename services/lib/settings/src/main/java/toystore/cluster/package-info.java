/** The state of all nodes of a store, as the nodes themselves report it. */
@NullMarked
package toystore.cluster;

import org.jspecify.annotations.NullMarked;
