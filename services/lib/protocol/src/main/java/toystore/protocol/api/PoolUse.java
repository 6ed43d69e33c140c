package toystore.protocol.api;

/**
 * A product's use of a pool: each unit of the product takes {@code quantity} units from the pool
 * {@code name}.
 */
public record PoolUse(String name, int quantity) {
  /** The maximum number of pools that one product can use. */
  public static final int MAX_POOLS = 32;
}
