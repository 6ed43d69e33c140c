package toystore.node.replica;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import toystore.client.Deadline;
import toystore.protocol.api.ApiException;
import toystore.protocol.sale.SalePaths;

/** Refuses requests that need checkouts until all replicas know them. */
public final class UpgradeGate {
  /** A store that has just started begins its journal within this time. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Only the first requests wait. Later ones learn the reason at once. */
  private final AtomicReference<Deadline> waitUntil = new AtomicReference<>();

  /**
   * Returns once the store is upgraded.
   *
   * @throws ApiException with the obstacle as its message if the store is not upgraded in time
   */
  public void await(BooleanSupplier upgraded, Supplier<String> obstacle)
      throws InterruptedException {
    if (!opens(upgraded)) {
      throw new ApiException(SalePaths.NOT_UPGRADED, obstacle.get());
    }
  }

  /** Whether the store is upgraded in time. */
  public boolean opens(BooleanSupplier upgraded) throws InterruptedException {
    waitUntil.compareAndSet(null, Deadline.in(PATIENCE));
    Deadline deadline = requireNonNull(waitUntil.get());
    while (!upgraded.getAsBoolean()) {
      if (deadline.passed()) {
        return false;
      }
      deadline.pause(Duration.ofMillis(20));
    }
    return true;
  }
}
