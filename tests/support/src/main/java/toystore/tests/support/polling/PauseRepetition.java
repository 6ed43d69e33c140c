package toystore.tests.support.polling;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.opentest4j.TestAbortedException;

/**
 * The JUnit extension behind {@link RepeatedAfterPause}. It runs a test once, and a second time if
 * the first run failed after a pause of the JVM.
 */
final class PauseRepetition implements TestTemplateInvocationContextProvider {
  /**
   * The shortest pause of the JVM after which a failed test runs again. A shorter pause cannot make
   * any timeout in these tests expire.
   */
  private static final Duration MIN_PAUSE = Duration.ofMillis(400);

  private static final Duration TICK = Duration.ofMillis(20);
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(PauseRepetition.class);

  @Override
  public boolean supportsTestTemplate(ExtensionContext test) {
    return true;
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext test) {
    FirstRun first = new FirstRun();
    // The stream is lazy, and JUnit asks for the second element only after the first run has ended.
    // So the filter sees the result of the first run.
    return Stream.of(first, new TestTemplateInvocationContext() {})
        .filter(run -> run.equals(first) || first.failedAfterPause);
  }

  private static final class FirstRun
      implements TestTemplateInvocationContext, BeforeEachCallback, TestExecutionExceptionHandler {
    private volatile boolean failedAfterPause;

    @Override
    public List<Extension> getAdditionalExtensions() {
      return List.of(this);
    }

    @Override
    public void beforeEach(ExtensionContext test) {
      Watch watch = new Watch();
      // After the test, JUnit closes all values in its ExtensionContext.Store. Closing the Watch
      // stops the thread that is started below.
      test.getStore(NAMESPACE).put(Watch.class, watch);
      Thread.ofPlatform().daemon().name("pause-watch").start(watch::run);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext test, Throwable failure)
        throws Throwable {
      Duration pause =
          requireNonNull(test.getStore(NAMESPACE).get(Watch.class, Watch.class)).longestPause();
      if (pause.compareTo(MIN_PAUSE) < 0) {
        throw failure;
      }
      failedAfterPause = true;
      throw new TestAbortedException(
          "the JVM stood still for " + pause.toMillis() + " ms, so a second run decides", failure);
    }
  }

  /**
   * Measures the longest pause of the JVM. A thread wakes up every {@code TICK}, and records the
   * longest time between two wake-ups.
   */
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
}
