package toystore.catalog.times;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Predicate;
import toystore.internal.stored.catalog.SaleSetup;

/**
 * The next opening or close of the sale of each product and pool, earliest first. A time stays in
 * the schedule until a command of the Raft log has opened or closed that sale.
 */
public final class SaleSchedule {
  private record Due(long timeMs, String name) {}

  private final NavigableSet<Due> due =
      new TreeSet<>(Comparator.comparingLong(Due::timeMs).thenComparing(Due::name));

  /** Updates the schedule after the sale setup of a product or pool has changed. */
  public void put(String name, SaleSetup before, SaleSetup after) {
    Long was = Setups.dueMs(before);
    Long next = Setups.dueMs(after);
    if (Objects.equals(was, next)) {
      return;
    }
    if (was != null) {
      due.remove(new Due(was, name));
    }
    if (next != null) {
      due.add(new Due(next, name));
    }
  }

  /**
   * Returns the earliest scheduled time, at or before {@code wallMs}, of a product or pool whose
   * name passes the predicate. Returns empty if there is no such time.
   */
  public OptionalLong first(long wallMs, Predicate<String> accepted) {
    return due.stream()
        .takeWhile(next -> next.timeMs() <= wallMs)
        .filter(next -> accepted.test(next.name()))
        .mapToLong(Due::timeMs)
        .findFirst();
  }

  public boolean isDue(long wallMs) {
    return !due.isEmpty() && due.first().timeMs() <= wallMs;
  }

  /**
   * Returns the names of at most {@code limit} products and pools whose opening or close is due at
   * {@code wallMs}, earliest first.
   */
  public List<String> due(long wallMs, int limit) {
    return due.stream()
        .takeWhile(next -> next.timeMs() <= wallMs)
        .limit(limit)
        .map(Due::name)
        .toList();
  }
}
