package toystore.catalog.times;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Tells the front ends when there is time for a rehearsal (docs/internals/design/opening.md).
 * Thread-safe.
 */
public final class NextOpening {
  /** A store that logs more entries in a second is selling, at whichever front end. */
  private static final int IDLE_ENTRIES = 8;

  private static final long LOOK_MS = 1_000;

  private final LongFunction<OptionalLong> openingUpTo;
  private final LongSupplier appliedIndex;
  private final long leadMs;
  private long lookedMs;
  private long seenIndex;
  private boolean idle;

  /**
   * @param openingUpTo the time of the next opening, if that is not after the given time
   * @param lead openings that are further away do not count
   */
  public NextOpening(
      LongFunction<OptionalLong> openingUpTo, LongSupplier appliedIndex, Duration lead) {
    this.openingUpTo = openingUpTo;
    this.appliedIndex = appliedIndex;
    this.leadMs = lead.toMillis();
  }

  /** The time until the next opening, or 0 if none is near or the store is selling. */
  public synchronized long idleMs(long nowMs) {
    if (Math.abs(nowMs - lookedMs) >= LOOK_MS) {
      long index = appliedIndex.getAsLong();
      idle = (index - seenIndex) * 1_000 <= IDLE_ENTRIES * Math.min(nowMs - lookedMs, 10 * LOOK_MS);
      lookedMs = nowMs;
      seenIndex = index;
    }
    return idle ? untilMs(nowMs) : 0;
  }

  /** The time until the next opening, or 0 if none is near. */
  public long untilMs(long nowMs) {
    return Math.max(0, openingUpTo.apply(nowMs + leadMs).orElse(nowMs) - nowMs);
  }
}
