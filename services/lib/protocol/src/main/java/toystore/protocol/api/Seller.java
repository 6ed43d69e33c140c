package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * The currency and the time zone in which the seller wants amounts and times to be shown. A field
 * is null if the store's setting of the same name is empty.
 *
 * @param currency an ISO 4217 currency code
 * @param zone the name of an IANA time zone
 */
public record Seller(@Added @Nullable String currency, @Added @Nullable String zone) {}
