package toystore.protocol.api;

/** The units of a pool that one unit of a product takes. */
public record PoolUse(String name, int quantity) {
  /** The most pools that one product can use. */
  public static final int MAX_POOLS = 32;
}
