/** Persistent connections that nodes and load generators open to nodes. */
@NullMarked
package toystore.client.http;

import org.jspecify.annotations.NullMarked;
