package toystore.replica;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Estimates the current <i>log time</i>. Each entry of a Raft log contains a timestamp, and the log
 * time is the latest of these timestamps. It never goes back.
 *
 * <p>The store uses the log time only to measure how long ago an entry was applied, so it can
 * differ from all wall clocks. Between two entries, this class advances its estimate with the
 * monotonic clock of the process. A wall clock that is wrong or changes therefore has no effect.
 * Only the first entry of a new log takes its timestamp from a wall clock. While all members are
 * stopped, the log time stands still.
 *
 * <p>One entry advances the log time by at most an hour. After several hours without entries, the
 * log time therefore lags behind. Before the leader of the order replicas logs a new reservation,
 * it must commit entries until the log time has caught up. Otherwise the log time would jump
 * forward after the reservation, and the reservation would expire early.
 */
public final class LogClock {
  /**
   * The largest amount by which one entry may advance the log time. The limit guards against
   * defects: a wrong jump forward would make the store delete data whose retention has not ended.
   */
  static final Duration MAX_STEP = Duration.ofHours(1);

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final LongSupplier nanoTime;
  private final LongSupplier wallClockMs;

  /**
   * The offset that is added to the monotonic clock to estimate the log time. {@link #observe} only
   * raises it, and {@link #adopt} can also lower it.
   */
  private final AtomicLong offsetMs = new AtomicLong(UNKNOWN);

  private final AtomicLong lastMs = new AtomicLong();

  public LogClock() {
    this(System::nanoTime, System::currentTimeMillis);
  }

  LogClock(LongSupplier nanoTime, LongSupplier wallClockMs) {
    this.nanoTime = nanoTime;
    this.wallClockMs = wallClockMs;
  }

  /**
   * Records a time that the log has reached.
   *
   * @param logTimeMs milliseconds since 1970, or 0 if the log has no entry yet
   */
  public void observe(long logTimeMs) {
    if (logTimeMs > 0) {
      lastMs.accumulateAndGet(logTimeMs, Math::max);
      offsetMs.accumulateAndGet(logTimeMs - monotonicMs(), Math::max);
    }
  }

  /**
   * Sets this clock to the log time of an entry from another leader, even if this clock was ahead.
   *
   * <p>A leader that has restarted continues the log time from its last entry, and so leaves out
   * the time between that entry and its restart. The clock of a member that kept running includes
   * that time, and is therefore ahead. If this member did not adopt the leader's time and later
   * became the leader, the log time would jump forward, and reservations would expire early.
   */
  public void adopt(long logTimeMs) {
    if (logTimeMs > 0) {
      offsetMs.set(logTimeMs - monotonicMs());
      observe(logTimeMs);
    }
  }

  /**
   * Returns whether {@link #estimateMs} is more than half of {@link #MAX_STEP} ahead of the last
   * observed log time. The estimate can be at most {@link #MAX_STEP} ahead. So if the result is
   * true, the estimate either approaches this limit, or has reached it and lags behind the time
   * that has really passed.
   */
  public boolean isFarBehind() {
    return isKnown() && estimateMs() - lastMs.get() > MAX_STEP.toMillis() / 2;
  }

  /**
   * Returns whether this clock has observed a log time. Until then, the estimate is the wall clock.
   */
  public boolean isKnown() {
    return offsetMs.get() != UNKNOWN;
  }

  /**
   * Returns the estimated current log time, in milliseconds since 1970. The result is never before
   * the last observed log time, and at most an hour after it.
   */
  public long estimateMs() {
    long offset = offsetMs.get();
    if (offset == UNKNOWN) {
      return wallClockMs.getAsLong();
    }
    long last = lastMs.get();
    return Math.clamp(monotonicMs() + offset, last, last + MAX_STEP.toMillis());
  }

  private long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
  }
}
