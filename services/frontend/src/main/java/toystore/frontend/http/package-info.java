/**
 * Helpers that the routes of all features share: request bodies, idempotency keys, views of orders,
 * links, and the metrics of reads.
 */
@NullMarked
package toystore.frontend.http;

import org.jspecify.annotations.NullMarked;
