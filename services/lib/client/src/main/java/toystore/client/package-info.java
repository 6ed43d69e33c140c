/** A client of the public API, and deadlines of operations. */
@NullMarked
package toystore.client;

import org.jspecify.annotations.NullMarked;
