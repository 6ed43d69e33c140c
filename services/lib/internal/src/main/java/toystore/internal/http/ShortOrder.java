package toystore.internal.http;

import toystore.protocol.api.Order;

/**
 * The short form of an {@link Order}, which the API returns unless the request has {@code
 * view=full}.
 */
public record ShortOrder(long number, String name, int quantity) {}
