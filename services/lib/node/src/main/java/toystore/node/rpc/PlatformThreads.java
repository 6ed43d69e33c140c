package toystore.node.rpc;

import io.helidon.webserver.CloseConnectionException;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

/**
 * Runs tasks on platform threads, up to a limit that nodes normally do not reach. Beyond the limit,
 * a task runs on the thread of its caller.
 */
final class PlatformThreads {
  private static final System.Logger LOG = System.getLogger(PlatformThreads.class.getName());
  private static final int MAX = 64;

  private final Semaphore free = new Semaphore(MAX);

  /** Runs a task, waits for its end, and rethrows its exception. */
  void run(Runnable task) {
    if (!free.tryAcquire()) {
      task.run();
      return;
    }
    CompletableFuture<Void> end = new CompletableFuture<>();
    Thread thread = Thread.ofPlatform().daemon().name("node-call").unstarted(() -> run(task, end));
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      free.release();
      LOG.log(Level.WARNING, "no memory for a thread that answers another node", e);
      task.run();
      return;
    }
    await(end, thread);
  }

  private void run(Runnable task, CompletableFuture<Void> end) {
    try {
      task.run();
      end.complete(null);
    } catch (Throwable e) {
      end.completeExceptionally(e);
    } finally {
      free.release();
    }
  }

  private static void await(CompletableFuture<Void> end, Thread thread) {
    try {
      end.get();
    } catch (InterruptedException e) {
      thread.interrupt();
      Thread.currentThread().interrupt();
      throw new CloseConnectionException("the server is stopping", e);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case RuntimeException known -> throw known;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(e);
      }
    }
  }
}
