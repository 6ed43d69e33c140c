package toystore.replica;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import toystore.internal.call.RefusedCallException;
import toystore.internal.http.ApiException;
import toystore.internal.time.Deadline;

/**
 * Makes requests wait briefly for a condition that becomes true soon after a store has started, for
 * example that its journal has a first record.
 */
public final class StartupWait {
  /**
   * How long requests may wait. A store that has just started writes the first record of its
   * journal within this time.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  /**
   * The deadline that all requests share, which the first request sets. After it has passed, a
   * request fails at once if the condition is still false.
   */
  private final AtomicReference<Deadline> waitUntil = new AtomicReference<>();

  /**
   * Waits until {@code ready} returns true.
   *
   * @throws ApiException if the deadline passes first; {@code obstacle} supplies the message
   */
  public void await(BooleanSupplier ready, Supplier<String> obstacle) throws InterruptedException {
    if (!becomesReady(ready)) {
      throw new ApiException(RefusedCallException.NOT_UPGRADED, obstacle.get());
    }
  }

  /** Waits until {@code ready} returns true. Returns false if the deadline passes first. */
  public boolean becomesReady(BooleanSupplier ready) throws InterruptedException {
    waitUntil.compareAndSet(null, Deadline.in(MAX_WAIT));
    Deadline deadline = requireNonNull(waitUntil.get());
    while (!ready.getAsBoolean()) {
      if (deadline.passed()) {
        return false;
      }
      deadline.pause(Duration.ofMillis(20));
    }
    return true;
  }
}
