package toystore.internal.message;

import org.jspecify.annotations.Nullable;

/**
 * The result of a read that an order replica has made for a client: one item, or a page of items.
 *
 * @param next the cursor to send as {@code after} for the next page, or null if there is no next
 *     page
 */
public record Found<T>(T data, @Nullable String next) {}
