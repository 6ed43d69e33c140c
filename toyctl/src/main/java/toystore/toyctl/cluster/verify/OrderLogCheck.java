package toystore.toyctl.cluster.verify;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ProductName;
import toystore.protocol.message.ArchivedOrders;
import toystore.protocol.message.LoggedOrder;

/**
 * Checks the rows of one order log: the order numbers have no gaps, and no order id or hold id
 * occurs twice. Also computes the ordered quantity of each product.
 */
final class OrderLogCheck {
  private final Map<String, Long> ordered = new TreeMap<>();
  private final Set<UUID> ids = new HashSet<>();

  /** Counts the quantities of the orders that have no rows any more. */
  void addArchived(ArchivedOrders archived) {
    archived.quantities().forEach((name, sum) -> ordered.merge(name, sum, Long::sum));
  }

  /** The ordered quantity of each product in the rows that were checked so far. */
  Map<String, Long> ordered() {
    return Map.copyOf(ordered);
  }

  /**
   * Checks the next row.
   *
   * @param number the order number that the row must have
   * @param node the node to which the log belongs
   * @return a description of the error, or null if the row is correct
   */
  @Nullable String check(LoggedOrder row, long number, String node) {
    // An older version of the store might have written the name in a different Unicode form than
    // the catalog.
    Long _ = ordered.merge(ProductName.canonical(row.name()), (long) row.quantity(), Long::sum);
    boolean newOrder = ids.add(row.orderId());
    boolean newHold = ids.add(row.holdId());
    if (row.number() != number) {
      return "the order numbers have a gap: expected order "
          + number
          + ", found order "
          + row.number()
          + " on "
          + node;
    }
    if (!newOrder) {
      return "order id " + row.orderId() + " occurs twice, the second time in order " + number;
    }
    if (!newHold) {
      return "hold id " + row.holdId() + " occurs twice, the second time in order " + number;
    }
    return null;
  }
}
