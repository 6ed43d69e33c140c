package toystore.db.raft;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;

/**
 * Runs callbacks on a separate thread, in order. The callbacks are the calls to the {@link
 * LogListener}, and the completion of futures to which callers may have attached actions. The
 * thread holds no lock of this package while it runs a callback. The thread ends when it is idle,
 * and the next callback starts a new thread.
 */
final class ListenerNotifier {
  private final LogListener listener;
  private final ThreadPoolExecutor executor =
      new ThreadPoolExecutor(
          1,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("raft-events").factory());

  ListenerNotifier(LogListener listener) {
    this.listener = listener;
    executor.allowCoreThreadTimeOut(true);
  }

  void leaderChanged(String leader, long term) {
    execute(() -> listener.leaderChanged(leader, term));
  }

  void leadershipStarted(long term) {
    execute(() -> listener.leadershipStarted(term));
  }

  void leadershipEnded() {
    execute(listener::leadershipEnded);
  }

  /** Runs a task on the separate thread, after all earlier tasks. */
  void execute(Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      // The executor is shut down because the member is closed. Run the task on this thread,
      // because a caller may still be waiting for the outcome of a submitted command.
      task.run();
    }
  }

  /**
   * Reports a fatal error on a new thread, so that the report does not wait behind slow tasks in
   * the queue.
   */
  void fatal(String what, @Nullable Throwable cause) {
    try {
      Thread.ofPlatform().daemon().name("raft-fatal").start(() -> listener.fatal(what, cause));
    } catch (OutOfMemoryError e) {
      // No thread can be started, but the error must be reported.
      listener.fatal(what, cause);
    }
  }

  void close() {
    executor.shutdown();
  }
}
