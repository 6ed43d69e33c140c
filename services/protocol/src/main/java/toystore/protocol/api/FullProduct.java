package toystore.protocol.api;

/**
 * A product with {@code view=full}.
 *
 * @param quantity the units that can be bought now, without the reserved ones
 * @param restock never also if the whole store restocks nothing
 * @param limit the most units that one customer may have, or 0 for any number
 */
public record FullProduct(
    String name,
    Price price,
    long quantity,
    long reserved,
    long sold,
    RestockPolicy restock,
    long limit,
    long version) {}
