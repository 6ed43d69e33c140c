package toystore.internal.message;

/**
 * The state of a replica's orders and journal after it has applied the order log up to one entry:
 * how many rows each of them has, and their last running hashes.
 *
 * @param index the Raft index of that entry
 * @param orders the number of orders
 * @param orderHash the running hash of the last order
 * @param records the number of journal records
 * @param recordHash the running hash of the last record
 */
public record OrderHead(
    long index, long orders, String orderHash, long records, String recordHash) {
  /** Returns whether this head and another head describe the same orders and records. */
  public boolean hasSameRows(OrderHead other) {
    return orderHash.equals(other.orderHash) && recordHash.equals(other.recordHash);
  }
}
