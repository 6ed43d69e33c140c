package toystore.sales.order.queue;

import java.util.HashMap;
import java.util.Map;
import toystore.internal.stored.catalog.Article;
import toystore.order.journal.JournalBook;

/**
 * Enforces the <em>pace</em> of each pool, its limit of turns per minute, by spreading the turns of
 * its queue evenly over the minute. A new leader continues from the last turn in the journal.
 */
public final class Pace {

  /**
   * How late a turn may be without delaying the following turn. Turns are often a little late,
   * because the leader checks the queues only ten times a second.
   */
  private static final double SLACK_MS = 250;

  private final JournalBook journal;

  /** The log time at which the last turn of each pool's queue was due. */
  private final Map<String, Double> lastMs = new HashMap<>();

  public Pace(JournalBook journal) {
    this.journal = journal;
  }

  /**
   * Returns the time between two turns: one minute plus {@code SLACK_MS}, divided by the pace. The
   * slack is added because a late turn does not delay the next one, so turns can be up to {@code
   * SLACK_MS} closer together than planned. Without it, one minute could contain more turns than
   * the pace allows.
   */
  private static double intervalMs(Article pool) {
    return (60_000 + SLACK_MS) / pool.saleSetup().pace();
  }

  /** Returns the earliest log time for the pool's next turn. */
  double dueMs(Article pool, long nowMs) {
    if (pool.saleSetup().pace() == 0) {
      return 0;
    }
    double loggedMs =
        past((double) journal.value(WaitingRoom.lastTurnIn(pool.name())), nowMs) - SLACK_MS;
    double ownMs = past(lastMs.getOrDefault(pool.name(), 0.0), nowMs);
    return Math.max(loggedMs, ownMs) + intervalMs(pool);
  }

  /**
   * Returns the time of an earlier turn, or 0 if that time is later than {@code nowMs}, so that
   * such a turn does not block the queue.
   *
   * <p>An earlier turn can seem to be in the future for two reasons. After a restore, the log time
   * restarts from the wall clock, which may be earlier. And a leader remembers the times of the
   * turns that it planned, even if they were never committed and the log time has not reached them.
   */
  private static double past(double turnMs, long nowMs) {
    return turnMs > nowMs ? 0 : turnMs;
  }

  /** Records that the pool's queue has given a turn. The turn must be due. */
  void take(Article pool, long nowMs) {
    if (pool.saleSetup().pace() > 0) {
      double dueMs = dueMs(pool, nowMs);
      lastMs.put(
          pool.name(),
          nowMs - dueMs <= SLACK_MS ? dueMs : nowMs - Math.max(0, SLACK_MS - intervalMs(pool)));
    }
  }
}
