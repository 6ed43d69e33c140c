package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * A committed purchase of one product.
 *
 * @param productVersion the version of the product after the purchase, or null if the store's
 *     answer contains no version
 * @param replayed whether the order was placed by an earlier request with the same idempotency key
 * @param proof identifies the order. Send it with later requests that change the order, because a
 *     restore can give the same number to another order. Null only if a proxy has removed the
 *     response header that carries it
 */
public record Purchase(
    long orderNumber, @Nullable Long productVersion, boolean replayed, @Nullable String proof) {}
