package toystore.order.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The wall-clock times at which this replica applied the most recent Raft log entries that placed
 * orders. The times are only for display, and no decision depends on them.
 */
public final class ApplyTimes {
  private static final int MAX_ENTRIES = 4_096;

  private final long[] indexes = new long[MAX_ENTRIES];
  private final long[] timesMs = new long[MAX_ENTRIES];
  private int next;

  ApplyTimes() {
    Arrays.fill(indexes, -1);
  }

  /** Notes that this replica has just applied the entry with this index. */
  synchronized void applied(long index) {
    indexes[next] = index;
    timesMs[next] = System.currentTimeMillis();
    next = (next + 1) % MAX_ENTRIES;
  }

  /**
   * Returns when this replica applied the entry with this index, in milliseconds since 1970.
   * Returns null if the entry is too old to be remembered, or if this process has not applied it.
   */
  public synchronized @Nullable Long of(long index) {
    for (int i = 0; i < MAX_ENTRIES; i++) {
      if (indexes[i] == index) {
        return timesMs[i];
      }
    }
    return null;
  }
}
