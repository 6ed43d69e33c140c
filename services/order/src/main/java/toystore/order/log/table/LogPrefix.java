package toystore.order.log.table;

import toystore.internal.codec.RunningHash;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.archive.ArchivedRange;

/**
 * Identifies the store's first orders, from order 0 up to some order, by their count and their
 * running hash. The running hash of an order covers that order and all earlier orders.
 *
 * @param orders how many orders the prefix contains; the last order has the number {@code orders -
 *     1}
 * @param hash the running hash of the last order
 */
public record LogPrefix(long orders, String hash) {
  public static final LogPrefix EMPTY = new LogPrefix(0, RunningHash.START);

  /** Returns whether a row is the next order after this prefix and has the correct running hash. */
  public boolean isContinuedBy(RunningHash hasher, LoggedOrder row) {
    return row.number() == orders && row.hashAfter(hasher, hash).equals(row.hash());
  }

  /** Returns the prefix that ends with the last order of an archived range. */
  public static LogPrefix upTo(ArchivedRange range) {
    return new LogPrefix(range.end(), range.hash());
  }

  /** Returns the longer of two prefixes of the same sequence of orders. */
  public LogPrefix orLonger(LogPrefix other) {
    return other.orders > orders ? other : this;
  }

  /** Returns the prefix that ends with the given order. */
  public static LogPrefix upTo(LoggedOrder row) {
    return new LogPrefix(row.number() + 1, row.hash());
  }
}
