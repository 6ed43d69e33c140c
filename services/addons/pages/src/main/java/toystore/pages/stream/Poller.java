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
 * Runs a task periodically while a client needs its results. While no client does, the task either
 * does not run, or runs at a longer idle interval to keep a record of recent events.
 */
final class Poller implements AutoCloseable {
  /** A task that reads something from other nodes. */
  @FunctionalInterface
  interface Task {
    /**
     * Runs the task once. Returns true if more data are waiting, so that the task should run again
     * at once.
     */
    boolean run() throws Exception;
  }

  private static final System.Logger LOG = System.getLogger(Poller.class.getName());

  /**
   * The shortest pause between two runs, even after a call of {@link #wake}. Clients that arrive
   * together thus share one run of the task.
   */
  private static final long MIN_PAUSE_MS = 20;

  /**
   * The pause after a slow task, as a multiple of its run time, so that the task uses at most a
   * tenth of the time.
   *
   * <p>The shorter of the last two run times is used, so a single slow run does not lengthen the
   * pause. A single slow run has usually waited for an unresponsive node or an election. New data
   * follow soon after such an event, and a long pause would delay them.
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
   * @param name the name of the data that the task reads, for log messages
   * @param needed returns whether a client needs the results of the task
   */
  Poller(String name, Duration interval, BooleanSupplier needed, Task task) {
    this(name, interval, null, needed, task);
  }

  /**
   * Creates a poller that does not run yet.
   *
   * @param idleInterval the time between two runs while no client needs the results, or null if the
   *     task does not run during that time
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

  /**
   * Starts the polling thread, unless it is already running. If no client needs the results, the
   * first run comes after the idle interval.
   */
  synchronized void start() {
    if (thread == null && !closed) {
      thread = Daemons.virtual("read-" + name, this::run);
      thread.start();
    }
  }

  /** Makes the task run soon. If the task is running now, it runs again afterwards. */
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

  /**
   * Waits for a call of {@link #wake}, and returns true. Returns false if the idle interval passes
   * first.
   */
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
