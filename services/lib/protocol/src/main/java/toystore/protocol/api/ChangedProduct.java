package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * The state of one product or pool after a {@link ProductChange}, also of a retired one.
 *
 * @param price 0 for a pool, because released clients need a price
 * @param quantity what is left of a product, given its pools
 * @param ownQuantity the own stock of a product that has ever used a pool, otherwise null
 * @param ownVersion the version of that stock
 * @param pool whether it is a pool
 */
public record ChangedProduct(
    String name,
    Price price,
    long quantity,
    long version,
    boolean retired,
    @Added @Nullable Long ownQuantity,
    @Added @Nullable Long ownVersion,
    @Added boolean pool) {
  /** A product that has never used a pool. */
  public ChangedProduct(String name, Price price, long quantity, long version, boolean retired) {
    this(name, price, quantity, version, retired, null, null, false);
  }
}
