package toystore.protocol.api;

import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * An order with {@code view=full}. Only a client that may sell gets the last three fields.
 *
 * @param placedAt in UTC, for example {@code 2026-12-23T04:10:05.120Z}
 */
public record FullOrder(
    long number,
    String name,
    int quantity,
    Price unitPrice,
    String placedAt,
    @Added @Nullable String checkout,
    @Added @Nullable String customer,
    @Added @Nullable String reference) {}
