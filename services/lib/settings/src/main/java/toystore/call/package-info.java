/** Persistent connections that nodes and load generators open to nodes. */
@NullMarked
package toystore.call;

import org.jspecify.annotations.NullMarked;
