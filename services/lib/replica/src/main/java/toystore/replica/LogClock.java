package toystore.replica;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Estimates the current time of a replicated log.
 *
 * <p>Each entry of a log contains a time, and these times never go back. The store uses the time of
 * a log only to measure how long ago an entry was applied, so this time can differ from all wall
 * clocks. Between two entries, this class advances the time with the monotonic clock of the
 * process. A wall clock that is wrong or changes therefore has no effect. Only the first entry of a
 * new log takes its time from a wall clock. While all members are stopped, the time of the log
 * stands still.
 *
 * <p>One entry advances the time by at most an hour. After several hours without entries, the time
 * of the log therefore lags behind. Before the order leader logs a new reservation, it must commit
 * entries until the time has caught up. Otherwise the time would catch up after the reservation,
 * and the reservation would expire early.
 */
public final class LogClock {
  /**
   * The longest time by which one entry may advance the time of its log. Only a defect could cause
   * a larger step. Such a step would make the store delete data whose retention has not ended.
   */
  static final Duration MAX_STEP = Duration.ofHours(1);

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final LongSupplier nanoTime;
  private final LongSupplier wallClockMs;

  /** The largest difference seen between the time of the log and the monotonic clock. */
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
   * Sets this clock to the time that another leader has logged, even if this clock was ahead.
   *
   * <p>The clock of a leader that has restarted does not include the time between the last entry
   * and the restart. A member that kept running is therefore ahead of that leader. If this member
   * later became the leader with its own clock, the time of the log would jump forward, and
   * reservations would expire early.
   */
  public void adopt(long logTimeMs) {
    if (logTimeMs > 0) {
      offsetMs.set(logTimeMs - monotonicMs());
      observe(logTimeMs);
    }
  }

  /**
   * Returns whether more than half of {@link #MAX_STEP} has passed since the last entry. {@link
   * #estimateMs} may then be capped at that limit, and so lag behind the time that has really
   * passed.
   */
  public boolean isFarBehind() {
    return isKnown() && estimateMs() - lastMs.get() > MAX_STEP.toMillis() / 2;
  }

  /** Whether the time of the log is known. Otherwise the estimate is the wall clock. */
  public boolean isKnown() {
    return offsetMs.get() != UNKNOWN;
  }

  /**
   * The estimated current time of the log, in milliseconds since 1970. The result is never before
   * the last observed time, and at most an hour after it.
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
