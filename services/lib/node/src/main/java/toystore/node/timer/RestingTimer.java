package toystore.node.timer;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import toystore.db.log.threads.Daemons;
import toystore.db.log.threads.PeriodicTask;

/**
 * Repeats a task on a thread of its own: often while the task has work, and rarely while it has
 * none. Each wake-up of a thread costs about 0.1 ms of CPU time, even if the thread does nothing.
 *
 * <p>The timer never interrupts its thread, so the task may use H2.
 */
public final class RestingTimer implements AutoCloseable {
  /** Work comes in bursts, so the timer rests only after this number of runs without any. */
  public static final int RUNS_BEFORE_REST = 10;

  /** The work of a timer. */
  @FunctionalInterface
  public interface Task {
    /** Runs once, and returns whether there was work, or whether work is waiting. */
    boolean run();
  }

  private final Duration period;
  private final Duration rest;
  private final Task task;
  private final PeriodicTask runs;
  private final Thread thread;
  private final Semaphore wakeUps = new Semaphore(0);
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Creates a timer that has not started.
   *
   * @param period the time between two runs while the task has work
   * @param rest the time between two runs while it has none
   */
  public RestingTimer(String name, Duration period, Duration rest, Task task) {
    this.period = period;
    this.rest = rest;
    this.task = task;
    this.runs = PeriodicTask.named(name);
    this.thread = Daemons.platform(name, this::run);
  }

  /** Starts the timer, which begins with a rest. */
  public void start() {
    thread.start();
  }

  /** Reports new work: the task runs within one period. Never blocks, and costs little. */
  public void wake() {
    if (wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  private void run() throws InterruptedException {
    int runsLeft = 0;
    while (!isClosed()) {
      if (runsLeft == 0 && wakeUps.tryAcquire(rest.toNanos(), TimeUnit.NANOSECONDS)) {
        runsLeft = RUNS_BEFORE_REST;
      }
      // This wait also follows a wake-up, so that one run serves the work of a whole period.
      if (closed.await(runsLeft == 0 ? 0 : period.toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
      boolean woken = wakeUps.drainPermits() > 0;
      boolean hasWork = runs.call(task::run, false);
      runsLeft = hasWork || woken ? RUNS_BEFORE_REST : Math.max(0, runsLeft - 1);
    }
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  /** Starts no further run. Does not wait for a run that is in progress. */
  @Override
  public void close() {
    runs.close();
    closed.countDown();
    wakeUps.release();
  }
}
