package toystore.toyctl.clock;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The clock of one test and of the threads that it starts. A pause advances it at once, and
 * otherwise it almost stands still. So a time limit passes after a number of polls, however slow
 * the machine is. It does not suit a command that must wait for a process.
 */
public final class TestClock implements BeforeEachCallback, AfterEachCallback {
  /** The clock creeps, so that a loop without pauses ends too. */
  private static final int SLOWNESS = 50;

  private static final InheritableThreadLocal<TestClock> OF_THREAD = new InheritableThreadLocal<>();

  private final long begun = System.nanoTime();
  private final AtomicLong advanced = new AtomicLong();
  private final Semaphore silences = new Semaphore(0);
  private volatile boolean inUse;

  /** Runs one step of a test with a new clock. */
  public static <T> T during(Supplier<T> step) {
    TestClock clock = new TestClock();
    clock.begin();
    try {
      return step.get();
    } finally {
      clock.end();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    begin();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    end();
  }

  private void begin() {
    ClockInstaller.requireInstalled();
    inUse = true;
    OF_THREAD.set(this);
  }

  private void end() {
    inUse = false;
    OF_THREAD.remove();
  }

  public static @Nullable TestClock current() {
    TestClock clock = OF_THREAD.get();
    return clock != null && clock.inUse ? clock : null;
  }

  public long nanoTime() {
    return begun + (System.nanoTime() - begun) / SLOWNESS + advanced.get();
  }

  public void advance(Duration time) {
    advanced.addAndGet(time.toNanos());
  }

  /** Makes the request that a fake server is handling time out, and blocks that server's thread. */
  public void staySilent() {
    silences.release();
    LockSupport.parkNanos(TimeUnit.MINUTES.toNanos(1));
  }

  boolean takeSilence() {
    return silences.tryAcquire();
  }
}
