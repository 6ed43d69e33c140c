package toystore.replica;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import toystore.internal.call.RefusedCallException;
import toystore.internal.http.ApiException;
import toystore.internal.time.Deadline;

/** Holds requests back until a store that has just started has what they need. */
public final class StartupWait {
  /** A store that has just started begins its journal within this time. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Only the first requests wait. Later ones learn the reason at once. */
  private final AtomicReference<Deadline> waitUntil = new AtomicReference<>();

  /**
   * Returns once the store is ready.
   *
   * @throws ApiException with the obstacle as its message if the store is not ready in time
   */
  public void await(BooleanSupplier ready, Supplier<String> obstacle) throws InterruptedException {
    if (!opens(ready)) {
      throw new ApiException(RefusedCallException.NOT_UPGRADED, obstacle.get());
    }
  }

  /** Whether the store is ready in time. */
  public boolean opens(BooleanSupplier ready) throws InterruptedException {
    waitUntil.compareAndSet(null, Deadline.in(PATIENCE));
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
