/** The Java client of a store. Its entry point is {@link toystore.client.ToyStore}. */
@NullMarked
package toystore.client;

import org.jspecify.annotations.NullMarked;
