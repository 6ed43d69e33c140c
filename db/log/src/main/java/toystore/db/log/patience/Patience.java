package toystore.db.log.patience;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Computes the <i>extra time</i> that a process adds to its timeouts before it suspects that a
 * silent peer has failed. The extra time grows with the delays that the process observes, and
 * decays when the delays stop (as in Lifeguard, Dadgar et al. 2018). A long run queue on this
 * machine raises the extra time at once, even before the first delay. Thread-safe; times are in
 * nanoseconds.
 *
 * <p>Use this class only for failure detection. Leases, the deadlines of clients and safety rules
 * must not depend on it.
 *
 * <p>With both Raft engines (the built-in one and Apache Ratis), a member adds its extra time to
 * the timeouts for elections, stepping down, leadership transfers, handshakes and calls between
 * members. There are two exceptions: followers do not wait the extra time if the leader's process
 * has ended, and Ratis always resends an entry after 1 s. Readiness checks, reachability checks and
 * the status requests of toyctl use separate instances of this class.
 */
public final class Patience {
  private static final long MILLI = 1_000_000;

  /** The upper limit of the extra time. */
  public static final Duration LONGEST = Duration.ofSeconds(10);

  /**
   * The longest delay that is ignored. Garbage collections cause shorter delays even on a machine
   * that is not overloaded.
   */
  public static final long HARMLESS_DELAY = 100 * MILLI;

  /**
   * The factor by which an observed delay is multiplied to get the extra time. It allows for the
   * next delay being longer than the observed delay. {@link #extraBeforeHalt} multiplies the extra
   * time by this factor again.
   */
  private static final int MARGIN = 3;

  /**
   * The largest amount by which one delay can raise the extra time. A single delay is weak evidence
   * of overload, because somebody may have paused the process on purpose.
   */
  private static final long LARGEST_STEP = 500 * MILLI;

  /**
   * Delays that are reported within this time of each other are assumed to have the same cause.
   * Together they raise the extra time by at most {@link #LARGEST_STEP}.
   */
  private static final long SAME_CAUSE = 100 * MILLI;

  private static final long HALF_LIFE = 10_000 * MILLI;
  private static final long NEGLIGIBLE_EXTRA = 10 * MILLI;

  /**
   * The number of runnable threads per core that a busy store can cause by itself. Only threads
   * beyond this number count as overload.
   */
  private static final double OWN_THREADS = 4;

  /** The extra time for each runnable thread per core beyond {@link #OWN_THREADS}. */
  private static final long PER_THREAD = 300 * MILLI;

  private static final long RUN_QUEUE_CACHE_TIME = 20 * MILLI;

  private final LongSupplier clock;
  private final DoubleSupplier runQueue;
  private final long longest;

  private long extraFromDelays;
  private long lastDelayAt;
  private long beforeLastStep;
  private volatile long extraFromLoad;
  private volatile long loadMeasuredAt;

  /**
   * Creates an instance that has observed no delay yet.
   *
   * @param runQueue supplies the current number of runnable threads per core
   */
  public Patience(LongSupplier clock, DoubleSupplier runQueue, Duration longest) {
    this.clock = clock;
    this.runQueue = runQueue;
    this.longest = longest.toNanos();
    this.lastDelayAt = clock.getAsLong();
    this.loadMeasuredAt = lastDelayAt - RUN_QUEUE_CACHE_TIME;
  }

  /** Creates an instance that uses the real clock and the run queue of this machine. */
  public static Patience ofThisMachine() {
    // Do not turn the lambda into a method reference. The simulation of Raft substitutes its own
    // clock for calls of System.nanoTime(), but it cannot do so for a method reference.
    return new Patience(() -> System.nanoTime(), new RunQueue(Path.of("/proc")), LONGEST);
  }

  /** Creates an instance whose extra time is always 0. */
  public static Patience none() {
    return new Patience(() -> 0, () -> 0, Duration.ZERO);
  }

  /**
   * Records that a thread has woken up, or a response has arrived, {@code delay} nanoseconds later
   * than expected.
   */
  public void observeDelay(long delay) {
    if (delay <= HARMLESS_DELAY) {
      return;
    }
    synchronized (this) {
      long now = clock.getAsLong();
      long present = extraFromDelays(now);
      if (now - lastDelayAt > SAME_CAUSE) {
        beforeLastStep = present;
      }
      long wanted = Math.min(MARGIN * (delay - HARMLESS_DELAY), beforeLastStep + LARGEST_STEP);
      extraFromDelays = Math.max(present, Math.min(wanted, longest));
      lastDelayAt = now;
    }
  }

  /**
   * Returns the time to add to a timeout at present. It is 0 if the machine is not overloaded and
   * no recent delay was observed.
   */
  public long extraNanos() {
    long now = clock.getAsLong();
    if (now - loadMeasuredAt >= RUN_QUEUE_CACHE_TIME) {
      extraFromLoad =
          Math.clamp((long) ((runQueue.getAsDouble() - OWN_THREADS) * PER_THREAD), 0, longest);
      loadMeasuredAt = now;
    }
    return Math.max(extraFromLoad, extraFromDelays(now));
  }

  /** Returns the timeout plus the current extra time. */
  public Duration stretch(Duration timeout) {
    return timeout.plusNanos(extraNanos());
  }

  /**
   * Returns the extra time for those timeouts whose expiry makes the process halt itself. It is
   * three times the usual extra time, because a needless halt costs far more than a needless
   * election.
   */
  public Duration extraBeforeHalt() {
    return Duration.ofNanos(MARGIN * extraNanos());
  }

  /**
   * Returns whether a wait has lasted longer than its timeout plus the extra time. The call is
   * cheap before the timeout has passed, because it does not compute the extra time until then.
   */
  public boolean isOverdue(long waited, long timeout) {
    return waited > timeout && waited > timeout + extraNanos();
  }

  private synchronized long extraFromDelays(long now) {
    if (extraFromDelays == 0) {
      return 0;
    }
    long left = (long) (extraFromDelays * Math.pow(0.5, (double) (now - lastDelayAt) / HALF_LIFE));
    if (left < NEGLIGIBLE_EXTRA) {
      extraFromDelays = 0;
      return 0;
    }
    return left;
  }
}
