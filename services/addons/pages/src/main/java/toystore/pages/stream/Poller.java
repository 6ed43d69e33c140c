package toystore.pages.stream;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.Daemons;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.text.FailureText;

/**
 * Runs a task regularly while somebody needs its results. While nobody does, the poller costs
 * nothing, or runs the task rarely to remember what happens.
 */
final class Poller implements AutoCloseable {
  /** A task that reads something from other nodes. */
  @FunctionalInterface
  interface Task {
    /** Runs the task once. Returns true if there is more to read at once. */
    boolean run() throws Exception;
  }

  private static final System.Logger LOG = System.getLogger(Poller.class.getName());

  /** Many clients that arrive together share one run of the task. */
  private static final long MIN_PAUSE_MS = 20;

  /**
   * A task that takes long runs rarely, so that it uses at most a tenth of the time. One long run
   * does not count: the task has waited for a silent node or an election, and news will follow.
   */
  private static final int PAUSE_FACTOR = 9;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  private final String name;
  private final Duration interval;
  private final @Nullable Supplier<Duration> idleInterval;
  private final BooleanSupplier needed;
  private final Task task;
  private final PeriodicTask runs;
  private final Semaphore wakeUps = new Semaphore(0);
  private @Nullable Thread thread;
  private boolean failing;
  private long previousRunNanos;
  private volatile boolean closed;

  /**
   * Creates a poller that does not run yet.
   *
   * @param name what the task reads, for messages
   * @param needed returns whether somebody needs the results of the task
   */
  Poller(String name, Duration interval, BooleanSupplier needed, Task task) {
    this(name, interval, null, needed, task);
  }

  /**
   * Creates a poller that does not run yet.
   *
   * @param idleInterval the time between two runs while nobody needs the results, or null if the
   *     task does not run then
   */
  Poller(
      String name,
      Duration interval,
      @Nullable Supplier<Duration> idleInterval,
      BooleanSupplier needed,
      Task task) {
    this.name = name;
    this.interval = interval;
    this.idleInterval = idleInterval;
    this.needed = needed;
    this.task = task;
    this.runs = PeriodicTask.interruptible("read-" + name);
  }

  /** Starts the thread, which runs the task after the idle interval. */
  synchronized void start() {
    if (thread == null && !closed) {
      thread = Daemons.virtual("read-" + name, this::run);
      thread.start();
    }
  }

  /** Runs the task soon. A run that is in progress is followed by another one. */
  synchronized void wake() {
    start();
    if (wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  private void run() throws InterruptedException {
    while (!closed) {
      wakeUps.drainPermits();
      if (!needed.getAsBoolean() && isWokenWhileIdle()) {
        continue;
      }
      long begun = System.nanoTime();
      if (!runs.call(this::runTask, false)) {
        Thread.sleep(MIN_PAUSE_MS);
        long pause = pauseMs(System.nanoTime() - begun) - MIN_PAUSE_MS;
        var _ = wakeUps.tryAcquire(pause, TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Waits until somebody wakes this poller. Returns false if the task is due before that. */
  private boolean isWokenWhileIdle() throws InterruptedException {
    if (idleInterval == null) {
      wakeUps.acquire();
      return true;
    }
    return wakeUps.tryAcquire(idleInterval.get().toMillis(), TimeUnit.MILLISECONDS);
  }

  private long pauseMs(long tookNanos) {
    long usualNanos = Math.min(tookNanos, previousRunNanos);
    previousRunNanos = failing ? 0 : tookNanos;
    long slow = failing ? 0 : TimeUnit.NANOSECONDS.toMillis(usualNanos) * PAUSE_FACTOR;
    return Math.max(interval.toMillis(), Math.min(slow, MAX_PAUSE.toMillis()));
  }

  private boolean runTask() throws InterruptedException {
    try {
      boolean more = task.run();
      if (failing) {
        LOG.log(Level.INFO, "the streams show current {0} again", name);
        failing = false;
      }
      return more;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      if (!failing && !closed) {
        LOG.log(
            Level.WARNING, "the streams cannot show new {0} now: {1}", name, FailureText.reason(e));
        LOG.log(Level.DEBUG, "the cause", e);
        failing = true;
      }
      return false;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
