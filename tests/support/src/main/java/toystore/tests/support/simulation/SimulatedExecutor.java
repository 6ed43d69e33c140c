package toystore.tests.support.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Replaces a single-threaded {@link ThreadPoolExecutor} in a {@link Simulation}. The thread ends
 * whenever no task is left, and the next task starts a new thread.
 */
public final class SimulatedExecutor extends ThreadPoolExecutor {
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private boolean running;
  private boolean stopped;

  public SimulatedExecutor(
      int coreThreads,
      int maxThreads,
      long keepAlive,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      ThreadFactory threads) {
    super(coreThreads, maxThreads, keepAlive, unit, queue, threads);
    if (maxThreads != 1) {
      throw new IllegalArgumentException("only one thread is simulated");
    }
  }

  @Override
  public void execute(Runnable task) {
    if (stopped) {
      throw new RejectedExecutionException();
    }
    tasks.add(task);
    if (!running) {
      running = true;
      getThreadFactory().newThread(this::runAll).start();
    }
  }

  private void runAll() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    running = false;
  }

  @Override
  public void shutdown() {
    stopped = true;
  }
}
