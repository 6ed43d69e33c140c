package toystore.order.log.table;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Reads orders by number, and prefetches further orders while the caller asks for consecutive
 * numbers. Not thread-safe.
 */
public final class OrderCursor {
  private static final int MAX_ROWS = 512;

  private final OrderLookup lookup;
  private List<LoggedOrder> rows = List.of();
  private long first;

  public OrderCursor(OrderLookup lookup) {
    this.lookup = lookup;
  }

  /**
   * Returns the order with this number, or null if it does not exist or was archived and dropped.
   */
  public @Nullable LoggedOrder get(long number) {
    long end = first + rows.size();
    if (number < first || number >= end) {
      rows =
          number == end && !rows.isEmpty()
              ? lookup.after(number - 1, Math.min(2 * rows.size(), MAX_ROWS))
              : Stream.ofNullable(lookup.byNumber(number)).toList();
      first = rows.isEmpty() ? number + 1 : rows.getFirst().number();
    }
    return number < first ? null : rows.get((int) (number - first));
  }
}
