package toystore.rehearsal;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides from one check of the store after the other how many buyers of a rehearsal may buy. One
 * thread reports the checks, and any thread may ask {@link #allows}.
 */
final class RehearsalPace {
  /** More would delay the real node's lease and its answers to other nodes. */
  static final int BUYERS = 32;

  /** The buyers also stop if the next check is late, because something is slow then. */
  static final Duration PERMIT = Duration.ofMillis(300);

  private final LongSupplier clock;
  private volatile int buyers;
  private volatile long permittedUntil;
  private long checkedAt;
  private long clearAt;
  private long playedNanos;

  /**
   * @param clock a monotonic clock in nanoseconds
   */
  RehearsalPace(LongSupplier clock) {
    this.clock = clock;
    this.checkedAt = clock.getAsLong();
    this.clearAt = checkedAt;
    this.permittedUntil = checkedAt;
  }

  /** Like the window of TCP, the crowd grows by one and shrinks by half. */
  void checked(@Nullable Objection objection) {
    long now = clock.getAsLong();
    playedNanos += Math.clamp(permittedUntil - checkedAt, 0, now - checkedAt);
    checkedAt = now;
    if (objection == null) {
      buyers = Math.min(BUYERS, buyers + 1);
      permittedUntil = now + PERMIT.toNanos();
      clearAt = now;
    } else {
      permittedUntil = now;
      if (objection.kind() == Objection.Kind.SLOW) {
        buyers /= 2;
      }
    }
  }

  /** Whether the buyer with this number, from 0, may send a request now. */
  boolean allows(int buyer) {
    return buyer < buyers && clock.getAsLong() - permittedUntil < 0;
  }

  /** The time without the pauses. */
  Duration played() {
    return Duration.ofNanos(playedNanos);
  }

  /** The length of the present pause at the last check. */
  Duration paused() {
    return Duration.ofNanos(checkedAt - clearAt);
  }
}
