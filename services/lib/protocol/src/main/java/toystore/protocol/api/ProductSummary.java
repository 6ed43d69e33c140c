package toystore.protocol.api;

/**
 * The fields of a {@link Product} that front ends keep in their caches.
 *
 * @param quantity the number of units that can be bought now
 */
public record ProductSummary(String name, Price price, long quantity) {}
