/**
 * The access tokens, which are stored in the journal, and the separation of idempotency keys by
 * client.
 */
@NullMarked
package toystore.order.token;

import org.jspecify.annotations.NullMarked;
