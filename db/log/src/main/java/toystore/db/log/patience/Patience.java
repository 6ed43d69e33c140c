package toystore.db.log.patience;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * How much longer than usual a process waits before it takes a silent peer for lost. Patience grows
 * with the delays that the process observes, and fades when they end (as in Lifeguard, Dadgar et
 * al. 2018). A crowded machine makes it patient at once, before the first delay. Thread-safe.
 *
 * <p>Only suspicions may depend on this class. A lease, a client's deadline or a rule of safety
 * must not. Times are in nanoseconds.
 *
 * <p>The extra time holds for elections, stepping down, transfers, handshakes and calls between
 * members, on both engines. Readiness, reachability and the status requests of toyctl have their
 * own. A leader whose process has ended gets none. The second after which Ratis sends an entry
 * again never changes.
 */
public final class Patience {
  private static final long MILLI = 1_000_000;

  /** The longest extra time. */
  public static final Duration LONGEST = Duration.ofSeconds(10);

  /** Garbage collections cause shorter delays on a quiet machine, too. */
  public static final long HARMLESS_DELAY = 100 * MILLI;

  /** The next delay may be this many times as long as the last one. */
  private static final int MARGIN = 3;

  /** One delay proves little: somebody may have paused the process on purpose. */
  private static final long LARGEST_STEP = 500 * MILLI;

  /** Delays that end together have one cause. */
  private static final long SAME_CAUSE = 100 * MILLI;

  private static final long HALF_LIFE = 10_000 * MILLI;
  private static final long FORGOTTEN = 10 * MILLI;

  /** A store that works hard has up to this many threads for each core by itself. */
  private static final double OWN_THREADS = 4;

  private static final long PER_THREAD = 300 * MILLI;
  private static final long RUN_QUEUE_LASTS = 20 * MILLI;

  private final LongSupplier clock;
  private final DoubleSupplier runQueue;
  private final long longest;

  private long learned;
  private long learnedAt;
  private long beforeLastStep;
  private volatile long crowded;
  private volatile long crowdedAt;

  /**
   * Creates a patience that has observed nothing yet.
   *
   * @param runQueue the number of threads that want to run on each core
   */
  public Patience(LongSupplier clock, DoubleSupplier runQueue, Duration longest) {
    this.clock = clock;
    this.runQueue = runQueue;
    this.longest = longest.toNanos();
    this.learnedAt = clock.getAsLong();
    this.crowdedAt = learnedAt - RUN_QUEUE_LASTS;
  }

  /** A patience that follows this machine. */
  public static Patience ofThisMachine() {
    // The simulation of Raft replaces the clock in a lambda, but not in a method reference.
    return new Patience(() -> System.nanoTime(), new RunQueue(Path.of("/proc")), LONGEST);
  }

  /** A patience that leaves every timeout as it is. */
  public static Patience none() {
    return new Patience(() -> 0, () -> 0, Duration.ZERO);
  }

  /** Notes that a thread has woken, or an answer has come, this much later than it should. */
  public void observeDelay(long delay) {
    if (delay <= HARMLESS_DELAY) {
      return;
    }
    synchronized (this) {
      long now = clock.getAsLong();
      long present = learned(now);
      if (now - learnedAt > SAME_CAUSE) {
        beforeLastStep = present;
      }
      long wanted = Math.min(MARGIN * (delay - HARMLESS_DELAY), beforeLastStep + LARGEST_STEP);
      learned = Math.max(present, Math.min(wanted, longest));
      learnedAt = now;
    }
  }

  /** The time to add to a timeout now; 0 on a quiet machine. */
  public long extraNanos() {
    long now = clock.getAsLong();
    if (now - crowdedAt >= RUN_QUEUE_LASTS) {
      crowded =
          Math.clamp((long) ((runQueue.getAsDouble() - OWN_THREADS) * PER_THREAD), 0, longest);
      crowdedAt = now;
    }
    return Math.max(crowded, learned(now));
  }

  /** A timeout with the extra time. */
  public Duration stretch(Duration timeout) {
    return timeout.plusNanos(extraNanos());
  }

  /** The time to add before a process halts itself, which costs far more than an election. */
  public Duration extraBeforeHalt() {
    return Duration.ofNanos(MARGIN * extraNanos());
  }

  /** Whether a wait has passed its timeout and the extra time. Costs nothing before the timeout. */
  public boolean isOverdue(long waited, long timeout) {
    return waited > timeout && waited > timeout + extraNanos();
  }

  private synchronized long learned(long now) {
    if (learned == 0) {
      return 0;
    }
    long left = (long) (learned * Math.pow(0.5, (double) (now - learnedAt) / HALF_LIFE));
    if (left < FORGOTTEN) {
      learned = 0;
      return 0;
    }
    return left;
  }
}
