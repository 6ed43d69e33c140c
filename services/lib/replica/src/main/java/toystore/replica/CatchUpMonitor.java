package toystore.replica;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.threads.Daemons;

/**
 * Waits in the background until a member has applied all entries that were committed when the
 * member started.
 */
final class CatchUpMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(CatchUpMonitor.class.getName());
  private static final Duration BARRIER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

  private final ReplicatedLog log;

  /**
   * Completes as soon as any call of {@link ReplicatedLog#barrier} succeeds, which shows that this
   * member has caught up. This includes an earlier call that took longer than {@link
   * #BARRIER_TIMEOUT}.
   */
  private final CompletableFuture<Boolean> passed = new CompletableFuture<>();

  private volatile boolean caughtUp;
  private volatile boolean closed;

  CatchUpMonitor(ReplicatedLog log) {
    this.log = log;
  }

  /**
   * Starts a virtual thread that waits until this member has caught up.
   *
   * @param onCaughtUp runs once, when this member has caught up and before {@link #caughtUp}
   *     returns true
   */
  void start(Runnable onCaughtUp) {
    Daemons.virtual("catch-up", () -> run(onCaughtUp)).start();
  }

  private void run(Runnable onCaughtUp) throws InterruptedException {
    while (!closed) {
      if (passesBarrier()) {
        try {
          onCaughtUp.run();
        } finally {
          caughtUp = true;
        }
        return;
      }
    }
  }

  private boolean passesBarrier() throws InterruptedException {
    try {
      CompletableFuture<Void> barrier = log.barrier().thenRun(() -> passed.complete(true));
      CompletableFuture.anyOf(passed, barrier)
          .get(BARRIER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException e) {
      LOG.log(Level.DEBUG, "no leader confirms the commit index yet", e);
      Thread.sleep(RETRY_PAUSE);
      return false;
    } catch (TimeoutException e) {
      return false;
    }
  }

  /** Whether this member has applied all entries that were committed when it started. */
  boolean caughtUp() {
    return caughtUp;
  }

  @Override
  public void close() {
    closed = true;
  }
}
