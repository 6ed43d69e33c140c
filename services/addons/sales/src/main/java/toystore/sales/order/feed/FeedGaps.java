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
 * Finds the long gaps of the feed, so that a reader passes each in one step. A gap is a run of
 * records without events, and without an order between them. Nothing is stored, because the search
 * is cheap: outside a gap, it reads only one of {@link #STEP} records.
 */
public final class FeedGaps implements AutoCloseable {
  /** A reader passes fewer than twice this many records of a gap one by one. */
  static final int STEP = 256;

  private static final long OUTSIDE = -1;
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Journal.View journal;
  private final PeriodicTask timer = PeriodicTask.named("feed-gaps");

  /** The number of the last record of each known gap, by that of its first one. */
  private final ConcurrentSkipListMap<Long, Long> gaps = new ConcurrentSkipListMap<>();

  private long next = STEP;

  /** The first record of the gap that the search is in, and the number of orders before it. */
  private long first = OUTSIDE;

  private long orders;

  public FeedGaps(Journal.View journal) {
    this.journal = journal;
  }

  /** Searches the journal in the background, and then its new records each second. */
  public void start() {
    timer.start(Thread.ofPlatform(), Duration.ZERO, () -> INTERVAL, this::search);
  }

  /** Continues up to the newest record. Only one thread calls this method. */
  void search() {
    long end = journal.count();
    while (next < end && !timer.isClosed()) {
      if (first == OUTSIDE) {
        probe();
      } else {
        follow(Math.min(end, next + STEP));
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

  private void follow(long end) {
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

  /** The number of the last record of the known gap that has this record, or else its own. */
  long lastOf(long record) {
    Map.Entry<Long, Long> gap = gaps.floorEntry(record);
    return gap == null ? record : Math.max(record, gap.getValue());
  }

  @Override
  public void close() {
    timer.close();
  }
}
