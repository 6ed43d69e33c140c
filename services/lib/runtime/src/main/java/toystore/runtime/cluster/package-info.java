/** The state of all nodes of a store, as the nodes themselves report it. */
@NullMarked
package toystore.runtime.cluster;

import org.jspecify.annotations.NullMarked;
