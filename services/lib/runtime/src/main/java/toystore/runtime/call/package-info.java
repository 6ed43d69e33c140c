/** Persistent connections that nodes and load generators open to nodes. */
@NullMarked
package toystore.runtime.call;

import org.jspecify.annotations.NullMarked;
