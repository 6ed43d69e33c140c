package toystore.toyctl.cli.context;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends a long command early when the user presses Ctrl-C or when another program sends the signal
 * TERM. The process does not end before the command has printed its results and has cleaned up. The
 * exit code is then 128 plus the number of the signal.
 */
public final class Interruption implements AutoCloseable {
  /**
   * How long a command may take to finish after the signal. After this time, the process ends even
   * if the command has not printed its results.
   */
  public static final Duration LIMIT = Duration.ofSeconds(60);

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile Runnable listener = () -> {};
  private volatile @Nullable Integer exitCode;
  private @Nullable Thread hook;

  /**
   * Makes the process wait for the command to finish when a signal arrives, instead of ending at
   * once. To notice the signal, the command must call {@link #isRequested} or {@link #sleep}
   * regularly.
   */
  public void delayExitOnSignal() {
    onSignal(() -> {});
  }

  /**
   * After this call, a signal interrupts the calling thread instead of ending the process at once.
   */
  public void interruptThisThread() {
    onSignal(Thread.currentThread()::interrupt);
  }

  private void onSignal(Runnable action) {
    listener = action;
    if (hook == null) {
      hook = Thread.ofPlatform().name("interruption").unstarted(this::endCommand);
      Runtime.getRuntime().addShutdownHook(hook);
    }
  }

  private void endCommand() {
    requested.countDown();
    listener.run();
    try {
      var _ = ended.await(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    Integer code = exitCode;
    if (code != null) {
      Runtime.getRuntime().halt(code);
    }
  }

  /**
   * Sets the exit code with which the process ends after a signal. A command that fails after TERM
   * needs this to report the failure, because the default code for TERM is 143, which the store's
   * systemd units treat as a successful stop.
   *
   * @param code the exit code, or null for the default, which is 128 plus the number of the signal
   */
  public void endWith(@Nullable Integer code) {
    exitCode = code;
  }

  /** Whether the user wants the command to end early. */
  public boolean isRequested() {
    return requested.getCount() == 0;
  }

  /** Sleeps for the given time, or until the user wants the command to end early. */
  public void sleep(Duration time) throws InterruptedException {
    var _ = requested.await(time.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Records that the command has ended and has printed its results. */
  @Override
  public void close() {
    ended.countDown();
    if (hook != null && !isRequested()) {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException _) {
        // The process is ending. The hook no longer waits, because the command has ended.
      }
    }
  }
}
