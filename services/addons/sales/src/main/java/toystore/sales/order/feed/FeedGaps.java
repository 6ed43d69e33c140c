package toystore.sales.order.feed;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.order.journal.Journal;

/**
 * Finds the long gaps in the feed, so that a reader of the feed can skip each gap in one step. A
 * gap is a run of journal records that produce no events, with no order placed between them.
 *
 * <p>The gaps are kept only in memory, because searching again is cheap: outside a gap, the search
 * reads only one in every {@link #STEP} records.
 */
public final class FeedGaps implements AutoCloseable {
  /**
   * The distance between the records that the search samples. The search can miss the beginning of
   * a gap, so a reader of the feed still reads a part of the gap before it can skip the rest. That
   * part has fewer than twice this many records.
   */
  static final int STEP = 256;

  private static final long OUTSIDE = -1;
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Journal.View journal;
  private final PeriodicTask timer = PeriodicTask.named("feed-gaps");

  /** Maps the number of each known gap's first record to the number of its last record. */
  private final ConcurrentSkipListMap<Long, Long> gaps = new ConcurrentSkipListMap<>();

  private long next = STEP;

  /**
   * The number of the first record of the gap that the search is currently extending, or {@code
   * OUTSIDE} if the search is not in a gap. The field {@code orders} is the number of orders that
   * were placed before that gap.
   */
  private long first = OUTSIDE;

  private long orders;

  public FeedGaps(Journal.View journal) {
    this.journal = journal;
  }

  /**
   * Starts a background thread that searches the whole journal once, and then searches the new
   * records every second.
   */
  public void start() {
    timer.start(Thread.ofPlatform(), Duration.ZERO, () -> INTERVAL, this::search);
  }

  /** Continues the search up to the newest record. Only one thread calls this method. */
  void search() {
    long end = journal.count();
    while (next < end && !timer.isClosed()) {
      if (first == OUTSIDE) {
        probe();
      } else {
        extendGap(Math.min(end, next + STEP));
      }
    }
  }

  private void probe() {
    JournalRecord record = requireNonNull(journal.record(next));
    if (hasEvents(record)) {
      next += STEP;
    } else {
      first = next++;
      orders = record.orders();
    }
  }

  private void extendGap(long end) {
    Iterator<JournalRecord> records = journal.between(next, end).iterator();
    while (records.hasNext()) {
      JournalRecord record = records.next();
      if (record.orders() != orders || hasEvents(record)) {
        first = OUTSIDE;
        next += STEP;
        return;
      }
      if (next - first >= STEP) {
        gaps.put(first, next);
      }
      next++;
    }
  }

  private boolean hasEvents(JournalRecord record) {
    return record.ordersAfter() > record.orders()
        || record.entry() instanceof OrderCancelled
        || record.entry().inFeed(journal::entry).event("", record.stamp()) != null;
  }

  /**
   * Returns the number of the last record of the known gap that contains this record. Returns
   * {@code record} itself if no known gap contains it.
   */
  long lastOf(long record) {
    Map.Entry<Long, Long> gap = gaps.floorEntry(record);
    return gap == null ? record : Math.max(record, gap.getValue());
  }

  @Override
  public void close() {
    timer.close();
  }
}
