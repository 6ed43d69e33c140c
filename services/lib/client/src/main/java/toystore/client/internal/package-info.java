/**
 * The HTTP transport that the client shares with {@code toyctl}. It is not part of the public API.
 */
@NullMarked
package toystore.client.internal;

import org.jspecify.annotations.NullMarked;
