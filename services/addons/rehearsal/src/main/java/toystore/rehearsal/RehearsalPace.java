package toystore.rehearsal;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many simulated buyers of a rehearsal may send requests. The decision rests on
 * periodic checks of whether the rehearsal disturbs the real store. One thread reports the checks,
 * and any thread may call {@link #allows}.
 */
final class RehearsalPace {
  /**
   * The largest number of simulated buyers. More buyers would delay the real node's lease renewals
   * and its answers to other nodes.
   */
  static final int BUYERS = 32;

  /**
   * How long the buyers may send requests after a check that found no reason to pause (no {@link
   * Objection}). If the next check does not come within this time, the machine is slow, so the
   * buyers stop.
   */
  static final Duration PERMIT = Duration.ofMillis(300);

  private final LongSupplier clock;
  private volatile int buyers;
  private volatile long permittedUntil;
  private long checkedAt;
  private long clearAt;
  private long activeNanos;

  /**
   * Creates an instance that allows no buyer until the first check.
   *
   * @param clock a monotonic clock in nanoseconds
   */
  RehearsalPace(LongSupplier clock) {
    this.clock = clock;
    this.checkedAt = clock.getAsLong();
    this.clearAt = checkedAt;
    this.permittedUntil = checkedAt;
  }

  /**
   * Records the result of a check. If the check found no objection to the rehearsal, one more buyer
   * is allowed. Any objection pauses all buyers, and an objection of the kind {@code SLOW} also
   * halves their number, as in TCP's congestion control.
   */
  void checked(@Nullable Objection objection) {
    long now = clock.getAsLong();
    activeNanos += Math.clamp(permittedUntil - checkedAt, 0, now - checkedAt);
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

  /** Returns whether the buyer with this zero-based index may send a request now. */
  boolean allows(int buyer) {
    return buyer < buyers && clock.getAsLong() - permittedUntil < 0;
  }

  /** Returns how long the rehearsal has run, excluding pauses. */
  Duration activeTime() {
    return Duration.ofNanos(activeNanos);
  }

  /**
   * Returns how long the current pause had lasted at the last check, or zero if the rehearsal was
   * not paused.
   */
  Duration paused() {
    return Duration.ofNanos(checkedAt - clearAt);
  }
}
