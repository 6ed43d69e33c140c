package toystore.order.log.archive;

import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import toystore.internal.codec.CborRecord;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.order.LoggedOrder;

/**
 * The data that the store keeps about consecutive archived orders whose full rows one Raft log
 * entry has dropped. A replica writes, checks and fetches a range as a whole.
 *
 * @param first the number of the first order
 * @param hash the running hash of the last order, in lower-case hex
 * @param quantities the quantity of each product in these orders, sorted by name
 * @param checksum a digest of all other components. It is needed to detect damage, because the
 *     running hash cannot be recomputed without the full rows
 */
public record ArchivedRange(
    long first, String hash, List<Quantity> quantities, List<ArchivedOrder> orders, long checksum)
    implements CborRecord {

  /** The total number of units of one product in the orders of a range. */
  public record Quantity(String name, long pieces) implements CborRecord {}

  public ArchivedRange {
    quantities = List.copyOf(quantities);
    orders = List.copyOf(orders);
  }

  /**
   * Creates the range that replaces the given full orders.
   *
   * @param before the running hash of the order that precedes the range
   * @throws IOException if the orders do not continue this hash
   */
  public static ArchivedRange of(long first, String before, List<LoggedOrder> orders)
      throws IOException {
    OrderChain chain = new OrderChain(first, before);
    for (LoggedOrder order : orders) {
      chain.add(order);
    }
    List<Quantity> quantities =
        new TreeMap<>(chain.quantities())
            .entrySet().stream().map(sum -> new Quantity(sum.getKey(), sum.getValue())).toList();
    List<ArchivedOrder> remains = orders.stream().map(ArchivedOrder::of).toList();
    long checksum = checksum(first, chain.hash(), quantities, remains);
    return new ArchivedRange(first, chain.hash(), quantities, remains, checksum);
  }

  private static long checksum(
      long first, String hash, List<Quantity> quantities, List<ArchivedOrder> orders) {
    return ArchivedOrder.digest(out -> out.number(first).text(hash).list(quantities).list(orders));
  }

  /** Returns the number of the first order after this range. */
  public long end() {
    return first + orders.size();
  }

  /** Returns whether this range matches its checksum. */
  public boolean isIntact() {
    return checksum == checksum(first, hash, quantities, orders);
  }
}
