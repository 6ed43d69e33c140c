package toystore.toyctl.cluster.verify;

import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;

/**
 * Checks the orders that one replica stores: the order numbers have no gaps, and no order id or
 * hold id occurs twice. Also computes the ordered quantity of each product.
 */
final class OrderLogCheck implements Closeable {
  private static final int IDS_IN_MEMORY = 100_000;

  private final Map<String, Long> ordered = new TreeMap<>();

  /**
   * Finds duplicates among all order ids and hold ids. The id of order n is added at position 2n,
   * and the id of its hold at position 2n + 1.
   */
  private final RepeatedIds ids = new RepeatedIds(IDS_IN_MEMORY);

  private @Nullable String gap;

  /**
   * Adds the quantities of the archived orders, whose rows the replica has deleted, to the ordered
   * quantities.
   */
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
   * @param node the name of the replica that stores the row
   */
  void check(LoggedOrder row, long number, String node) throws IOException {
    // Normalize the product name, because an older version of the store might have written it in a
    // different Unicode form than the catalog uses.
    Long _ = ordered.merge(ProductName.canonical(row.name()), (long) row.quantity(), Long::sum);
    if (gap != null) {
      return;
    }
    if (row.number() != number) {
      gap =
          "the order numbers have a gap: expected order "
              + number
              + ", found order "
              + row.number()
              + " on "
              + node;
    } else {
      ids.add(row.orderId(), 2 * number);
      ids.add(row.holdId(), 2 * number + 1);
    }
  }

  /** Ends the check. Describes the first error in the rows, or returns null if they are correct. */
  @Nullable String firstError() throws IOException {
    RepeatedIds.Repetition repeated = ids.findFirst();
    if (repeated == null) {
      return gap;
    }
    return (repeated.position() % 2 == 0 ? "order id " : "hold id ")
        + repeated.id()
        + " occurs twice, the second time in order "
        + repeated.position() / 2;
  }

  @Override
  public void close() throws IOException {
    ids.close();
  }
}
