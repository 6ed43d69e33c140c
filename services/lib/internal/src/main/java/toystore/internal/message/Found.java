package toystore.internal.message;

import org.jspecify.annotations.Nullable;

/**
 * What an order replica has found for a client.
 *
 * @param next the value of {@code after} for the next page, or null if there is none
 */
public record Found<T>(T data, @Nullable String next) {}
