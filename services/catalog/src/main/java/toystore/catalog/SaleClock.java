package toystore.catalog;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import toystore.catalog.state.AppliedProducts;
import toystore.catalog.state.CatalogCommand;

/**
 * Opens and closes sales at their times. When the leader's wall clock passes the opening time or
 * the closing time of a product or pool, this class records that in the Raft log. Thread-safe.
 */
final class SaleClock {
  /** The largest number of products and pools that one entry of the Raft log opens or closes. */
  private static final int MAX_ROWS = 2_000;

  private final AppliedProducts applied;
  private final CatalogProposer proposer;
  private final LongSupplier wallClockMs;

  /**
   * Many requests arrive at once when a sale opens. This lock lets one of them commit the opening
   * while the other requests wait.
   */
  private final ReentrantLock logging = new ReentrantLock();

  SaleClock(AppliedProducts applied, CatalogProposer proposer, LongSupplier wallClockMs) {
    this.applied = applied;
    this.proposer = proposer;
    this.wallClockMs = wallClockMs;
  }

  /** The time of the wall clock, in milliseconds since 1970. */
  long nowMs() {
    return wallClockMs.getAsLong();
  }

  /**
   * Commits all openings and closes that are due, and returns once they are applied. Writes nothing
   * to the Raft log if no opening or close is due.
   */
  void advance() throws Exception {
    long nowMs = nowMs();
    if (!applied.isDue(nowMs)) {
      return;
    }
    if (!logging.tryLock(CatalogProposer.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new TimeoutException("a sale time has passed, and is not logged yet");
    }
    try {
      while (applied.isDue(nowMs)) {
        var _ = proposer.apply(new CatalogCommand.Advance(proposer.timeMs(), nowMs, MAX_ROWS));
      }
    } finally {
      logging.unlock();
    }
  }
}
