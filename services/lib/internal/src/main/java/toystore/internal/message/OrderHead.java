package toystore.internal.message;

/**
 * Where the orders and the journal end after one entry of the order log.
 *
 * @param orderHash the running hash of the last order
 * @param recordHash the running hash of the last record
 */
public record OrderHead(
    long index, long orders, String orderHash, long records, String recordHash) {
  /** Whether both have the same orders and records. */
  public boolean hasSameRows(OrderHead other) {
    return orderHash.equals(other.orderHash) && recordHash.equals(other.recordHash);
  }
}
