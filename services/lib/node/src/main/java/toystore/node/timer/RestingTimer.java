package toystore.node.timer;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import toystore.db.log.threads.Daemons;
import toystore.db.log.threads.PeriodicTask;

/**
 * Repeats a task on a thread of its own: often while the task has work, and rarely while it has
 * none. The long interval is called a rest. It saves CPU time, because each wake-up of a thread
 * costs about 0.1 ms, even if the thread does nothing.
 *
 * <p>The timer never interrupts its thread. The task may therefore use H2, whose file would be
 * closed by an interrupt.
 */
public final class RestingTimer implements AutoCloseable {
  /**
   * The number of consecutive runs without work after which the timer begins to rest. It does not
   * rest at once, because work comes in bursts.
   */
  public static final int RUNS_BEFORE_REST = 10;

  /** The work of a timer. */
  @FunctionalInterface
  public interface Task {
    /** Runs the task once. Returns true if this run had work to do, or if more work is waiting. */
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
      // Wait for one period even after wake() has ended a rest, so that one run handles all the
      // work that arrives in this period.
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
