package toystore.catalog.times;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Tells the front ends how long it is until the next sale opens, so that they can run a rehearsal
 * first. A <em>rehearsal</em> is simulated load that warms up the JIT compiler while the store is
 * idle (docs/internals/design/opening.md). Thread-safe.
 */
public final class NextOpening {
  /**
   * The most Raft log entries per second at which the store is still considered idle. A higher rate
   * means that the store is selling, possibly through another front end than the one that asks.
   */
  private static final int IDLE_ENTRIES = 8;

  private static final long SAMPLE_INTERVAL_MS = 1_000;

  private final LongFunction<OptionalLong> openingUpTo;
  private final LongSupplier appliedIndex;
  private final long leadMs;
  private long sampledMs;
  private long seenIndex;
  private boolean idle;

  /**
   * Creates an instance that reports only the openings in the near future.
   *
   * @param openingUpTo returns the time of the next opening, or empty if no sale opens at or before
   *     the given time
   * @param lead how far to look ahead; later openings are ignored
   */
  public NextOpening(
      LongFunction<OptionalLong> openingUpTo, LongSupplier appliedIndex, Duration lead) {
    this.openingUpTo = openingUpTo;
    this.appliedIndex = appliedIndex;
    this.leadMs = lead.toMillis();
  }

  /**
   * Returns the milliseconds until the next opening. Returns 0 if no sale opens within the lead
   * time, or if the store is not idle.
   */
  public synchronized long idleMs(long nowMs) {
    if (Math.abs(nowMs - sampledMs) >= SAMPLE_INTERVAL_MS) {
      long index = appliedIndex.getAsLong();
      idle =
          (index - seenIndex) * 1_000
              <= IDLE_ENTRIES * Math.min(nowMs - sampledMs, 10 * SAMPLE_INTERVAL_MS);
      sampledMs = nowMs;
      seenIndex = index;
    }
    return idle ? untilMs(nowMs) : 0;
  }

  /**
   * Returns the milliseconds until the next opening, or 0 if no sale opens within the lead time.
   */
  public long untilMs(long nowMs) {
    return Math.max(0, openingUpTo.apply(nowMs + leadMs).orElse(nowMs) - nowMs);
  }
}
