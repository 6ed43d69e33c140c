package toystore.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * The state of one product or pool after a {@link ProductChange}. It is reported even if the
 * product or pool is retired.
 *
 * @param price the price of a product. A pool has no price, so the field is then 0. It cannot be
 *     null, because clients of earlier releases require a value
 * @param quantity the units that are left. For a product, this is the lower of two numbers: its own
 *     stock, and the units that the stock of its pools allows it to sell
 * @param ownQuantity the product's own stock, regardless of its pools. Null for a pool, and for a
 *     product that has never used a pool
 * @param ownVersion the version of the product's own stock; null whenever {@code ownQuantity} is
 *     null
 * @param pool whether this is a pool and not a product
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
  /** Creates the state of a product that has never used a pool. */
  public ChangedProduct(String name, Price price, long quantity, long version, boolean retired) {
    this(name, price, quantity, version, retired, null, null, false);
  }
}
