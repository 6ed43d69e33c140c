package toystore.order.log.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;

/**
 * The orders that were applied but are not in H2 yet. Readers look here first and in H2 second. A
 * row is removed only after H2 has committed it, so the row is always in memory, in H2, or in both.
 *
 * <p>One thread adds rows, one thread removes them, and any number of threads read them.
 */
public final class UnwrittenOrders {
  private final ConcurrentHashMap<Long, LoggedOrder> byNumber = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<UUID, LoggedOrder> byOrderId = new ConcurrentHashMap<>();

  /** The lower bound of the order numbers in memory: each number is in {@code [first, end)}. */
  private volatile long first;

  private volatile long end;

  public void add(LoggedOrder row) {
    if (byNumber.isEmpty()) {
      first = row.number();
    }
    byNumber.put(row.number(), row);
    byOrderId.put(row.orderId(), row);
    end = row.number() + 1;
  }

  @Nullable LoggedOrder byNumber(long number) {
    return byNumber.get(number);
  }

  @Nullable LoggedOrder byOrderId(UUID orderId) {
    return byOrderId.get(orderId);
  }

  /** Returns those of the given holds to which an unwritten order refers. Reads all rows. */
  Set<UUID> withOrder(Set<UUID> holds) {
    return byNumber.values().stream()
        .map(LoggedOrder::holdId)
        .filter(holds::contains)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns the unwritten orders with numbers above {@code number}, in ascending order. Numbers can
   * be missing, because orders that were fetched from another member are written directly to H2.
   */
  List<LoggedOrder> after(long number) {
    List<LoggedOrder> rows = new ArrayList<>();
    long last = end;
    for (long next = Math.max(number + 1, first); next < last; next++) {
      LoggedOrder row = byNumber.get(next);
      if (row != null) {
        rows.add(row);
      }
    }
    return rows;
  }

  /**
   * Removes the orders of all entries up to this Raft log index. Call this after H2 has committed
   * these orders.
   */
  public void persisted(long logIndex) {
    for (long next = first; next < end; next++) {
      LoggedOrder row = byNumber.get(next);
      if (row != null) {
        if (row.logIndex() > logIndex) {
          return;
        }
        byOrderId.remove(row.orderId());
        byNumber.remove(next);
      }
      first = next + 1;
    }
  }
}
