package toystore.tests.polling;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * For a test of what happens while no process pauses, for example that a group elects no other
 * leader. If this JVM stood still and the test then fails, it counts as skipped, and says why.
 * Without such a pause, it fails as usual. Use this only if the real timeouts are the subject of
 * the test.
 */
public final class SkippedAfterPause implements BeforeEachCallback, TestExecutionExceptionHandler {
  /** A shorter pause does not reach any timeout of these tests. */
  private static final Duration MIN_PAUSE = Duration.ofMillis(400);

  private static final Duration TICK = Duration.ofMillis(20);
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(SkippedAfterPause.class);

  /** Measures the longest time in which a thread that wants to run did not run. */
  private static final class Watch implements AutoCloseable {
    private long lastTickNanos = System.nanoTime();
    private long longestNanos;
    private volatile boolean closed;

    void run() {
      while (!closed) {
        LockSupport.parkNanos(TICK.toNanos());
        var _ = longestPause();
      }
    }

    synchronized Duration longestPause() {
      long now = System.nanoTime();
      longestNanos = Math.max(longestNanos, now - lastTickNanos);
      lastTickNanos = now;
      return Duration.ofNanos(longestNanos);
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    Watch watch = new Watch();
    // JUnit closes the values of the store after the test.
    test.getStore(NAMESPACE).put(Watch.class, watch);
    Thread.ofPlatform().daemon().name("pause-watch").start(watch::run);
  }

  @Override
  public void handleTestExecutionException(ExtensionContext test, Throwable failure)
      throws Throwable {
    Duration pause = test.getStore(NAMESPACE).get(Watch.class, Watch.class).longestPause();
    if (pause.compareTo(MIN_PAUSE) < 0) {
      throw failure;
    }
    throw new TestAbortedException("the JVM stood still for " + pause.toMillis() + " ms", failure);
  }
}
