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
 * The periodic work of the order leader. Each task has a thread, so none delays another. A task
 * without work runs once a second, until a proposal or a change of leadership wakes it.
 */
public final class LeaderTasks implements LeadershipListener, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeaderTasks.class.getName());
  private static final Duration PERIOD = Duration.ofMillis(100);
  private static final Duration REST = Duration.ofSeconds(1);

  /** A task that fails is tried again after the period. */
  @FunctionalInterface
  public interface Task {
    /** Returns whether work can become due without a new entry in the log. */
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

  /** Runs one task up to ten times a second while this replica leads, and the other otherwise. */
  public void repeat(Task leading, Runnable following) {
    PeriodicTask task = PeriodicTask.named("leader-tasks");
    RestingTimer timer =
        new RestingTimer(
            "leader-tasks", PERIOD, REST, () -> task.call(() -> run(leading, following), true));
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
      // A missing leader has its own messages.
      LOG.log(Level.DEBUG, "work of the leader will be tried again", e);
      return true;
    }
  }

  /** Makes all tasks run within their period. Never blocks. */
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

  /** Tells a long task to end. */
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    timers.forEach(RestingTimer::close);
  }
}
