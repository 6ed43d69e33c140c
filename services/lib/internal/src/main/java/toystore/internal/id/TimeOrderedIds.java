package toystore.internal.id;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Creates UUIDv7 ids (RFC 9562 §5.7): 48 bits of milliseconds, a 12-bit counter, 62 random bits.
 * Time-ordered ids keep the indexes of H2 dense and its file small. The ids of one instance
 * strictly increase, even within a millisecond and when the caller's clock goes back a little.
 */
public final class TimeOrderedIds {
  /**
   * How far the time in a new id may be ahead of the time that the caller passes to {@link #next}.
   * If the caller's clock jumps back by less than this, the ids keep increasing from the last id. A
   * larger jump is taken as the correction of a clock that was far ahead, so new ids then contain
   * the corrected time.
   */
  static final Duration MAX_AHEAD = Duration.ofMinutes(1);

  private static final long MAX_TICKS_AHEAD = MAX_AHEAD.toMillis() << 12;

  private final AtomicLong last = new AtomicLong();

  /**
   * Creates an id.
   *
   * @param timeMs the current time, in milliseconds since 1970
   */
  public UUID next(long timeMs) {
    long tick =
        last.accumulateAndGet(
            timeMs << 12,
            (before, now) -> before - now > MAX_TICKS_AHEAD ? now : Math.max(before + 1, now));
    long high = ((tick >>> 12) << 16) | 0x7000 | (tick & 0xfff);
    long low = (ThreadLocalRandom.current().nextLong() >>> 2) | 0x8000_0000_0000_0000L;
    return new UUID(high, low);
  }
}
