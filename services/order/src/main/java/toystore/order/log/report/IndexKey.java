package toystore.order.log.report;

/**
 * The kinds of search keys under which a {@link TableIndex} lists orders and journal records. The
 * hashes of the keys are stored in the H2 file, so neither the codes nor the hash function may
 * change.
 */
public enum IndexKey {
  /** Finds the orders of a product, and the journal records that refund these orders. */
  PRODUCT(1),
  /** Finds the journal records that place orders with units from a pool. */
  SOLD_FROM_POOL(2),
  /**
   * Finds the other journal records that concern a pool: the checkout changes that place no order,
   * the cancellations, and the steps of the pool's call-offs.
   */
  POOL(3),
  /**
   * Finds all refunds and payouts. This kind of key does not refer to a product or pool, so callers
   * pass the empty string to {@link #of}.
   */
  MONEY_BACK(4);

  /**
   * The mask for the lower bits of an index entry, which store the position of a row within its
   * block. The upper bits store a hash from {@link #of}, whose lower bits are always zero.
   */
  static final int ROW_MASK = TableSums.BLOCK_ROWS - 1;

  private final int code;

  IndexKey(int code) {
    this.code = code;
  }

  /**
   * Returns the hash of the key of this kind for a product or pool name. Different names can have
   * the same hash, so the caller must check each row that the index finds.
   */
  public int of(String name) {
    return (8 * name.hashCode() + code) * 0x9e3779b9 & ~ROW_MASK;
  }
}
