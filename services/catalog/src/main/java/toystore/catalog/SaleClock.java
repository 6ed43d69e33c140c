package toystore.catalog;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import toystore.catalog.state.AppliedProducts;
import toystore.catalog.state.CatalogCommand;

/** Logs that sale times have passed, as the wall clock of the leader decides. Thread-safe. */
final class SaleClock {
  /** The largest number of rows that one entry opens or closes. */
  private static final int MAX_ROWS = 2_000;

  private final AppliedProducts applied;
  private final CatalogProposer proposer;
  private final LongSupplier wallClockMs;

  /** Many requests arrive at an opening. One of them logs it. */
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

  /** Returns when the log has all openings and closes up to now. Logs nothing if none is due. */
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
