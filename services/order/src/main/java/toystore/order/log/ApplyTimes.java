package toystore.order.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The wall-clock times at which this replica applied its newest entries with orders. They are for
 * people to read, and no decision depends on them.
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
   * When this replica applied the entry with this index, in milliseconds since 1970. Null if that
   * was too many entries ago, or if this process has not applied the entry.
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
