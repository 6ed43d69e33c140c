package toystore.order.log.leader;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.http.ApiException;
import toystore.node.timer.RestingTimer;
import toystore.replica.LeadershipListener;
import toystore.replica.ReadGuard;

/**
 * Runs the periodic tasks of the order leader. Each task has its own thread, so no task delays
 * another task. A task runs every 100 ms while it has work. An idle task runs only once a second,
 * until a proposed command or a change of leadership wakes it.
 */
public final class LeaderTasks implements LeadershipListener, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeaderTasks.class.getName());
  private static final Duration PERIOD = Duration.ofMillis(100);
  private static final Duration IDLE_PERIOD = Duration.ofSeconds(1);

  /** A periodic task. If a run fails, the task runs again after 100 ms. */
  @FunctionalInterface
  public interface Task {
    /**
     * Runs the task once. Returns true if more work can become due without a new Raft log entry,
     * for example because time passes. The task then keeps running at the fast rate.
     */
    boolean run() throws Exception;
  }

  private final BooleanSupplier leads;
  private final ReadGuard.Preparation preparation;
  private final List<RestingTimer> timers = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  public LeaderTasks(BooleanSupplier leads, ReadGuard.Preparation preparation) {
    this.leads = leads;
    this.preparation = preparation;
  }

  /**
   * Starts a periodic task, which runs up to ten times a second. Each run calls {@code leading} if
   * this replica is the leader, and {@code following} otherwise.
   */
  public void repeat(Task leading, Runnable following) {
    PeriodicTask task = PeriodicTask.named("leader-tasks");
    RestingTimer timer =
        new RestingTimer(
            "leader-tasks",
            PERIOD,
            IDLE_PERIOD,
            () -> task.call(() -> run(leading, following), true));
    timers.add(timer);
    timer.wake();
    timer.start();
  }

  private boolean run(Task leading, Runnable following) {
    try {
      if (leads.getAsBoolean()) {
        preparation.complete();
        return leading.run();
      }
      following.run();
      return false;
    } catch (Exception e) {
      if (e instanceof RuntimeException unexpected && !(e instanceof ApiException)) {
        throw unexpected;
      }
      // Log only at DEBUG level. The usual cause is that a group has no leader, and other messages
      // already report that.
      LOG.log(Level.DEBUG, "work of the leader will be tried again", e);
      return true;
    }
  }

  /** Makes all tasks run within 100 ms, including the idle tasks. Never blocks. */
  public void wake() {
    timers.forEach(RestingTimer::wake);
  }

  @Override
  public void leadershipStarted(long term) {
    wake();
  }

  @Override
  public void leadershipEnded() {
    wake();
  }

  /**
   * Returns whether this object was closed. A long-running task checks this in order to stop early.
   */
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    timers.forEach(RestingTimer::close);
  }
}
