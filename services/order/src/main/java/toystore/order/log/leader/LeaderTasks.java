package toystore.order.log.leader;

import java.lang.System.Logger.Level;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import toystore.db.log.ReplicatedLog;
import toystore.protocol.api.ApiException;

/** The periodic work of the order leader. Each task has a thread, so none delays another. */
public final class LeaderTasks implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeaderTasks.class.getName());
  private static final long PERIOD_MS = 100;

  /** A task that fails is tried again after the period. */
  @FunctionalInterface
  public interface Task {
    void run() throws Exception;
  }

  private final ReplicatedLog replicated;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          0, Thread.ofPlatform().daemon().name("leader-tasks").factory());

  public LeaderTasks(ReplicatedLog replicated) {
    this.replicated = replicated;
  }

  /** Runs one task ten times a second while this replica leads, and the other one otherwise. */
  public void repeat(Task leading, Task following) {
    timer.setCorePoolSize(timer.getCorePoolSize() + 1);
    timer.scheduleWithFixedDelay(
        () -> run(replicated.leads() ? leading : following),
        PERIOD_MS,
        PERIOD_MS,
        TimeUnit.MILLISECONDS);
  }

  private static void run(Task task) {
    try {
      task.run();
    } catch (Exception e) {
      // A missing leader has its own messages.
      boolean unexpected = e instanceof RuntimeException && !(e instanceof ApiException);
      LOG.log(
          unexpected ? Level.WARNING : Level.DEBUG, "work of the leader will be tried again", e);
    }
  }

  /** Tells a long task to end. */
  public boolean isClosed() {
    return timer.isShutdown();
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
