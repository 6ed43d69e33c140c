package toystore.catalog;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import toystore.settings.CacheSettings;

/**
 * Remembers the latest time at which this catalog was certainly still the leader. Thread-safe.
 *
 * <p>With this time, the catalog can grant a cache lease without first confirming its leadership,
 * which would cost a round trip to the other replicas. It counts the lease from the remembered time
 * instead of from the present, so the lease is a little shorter. This is safe: any new leader takes
 * over after the remembered time and then waits for the length of one lease, so the lease has
 * expired before the new leader serves.
 */
final class ConfirmedLeadership {
  private final Ticker ticker;
  private @Nullable Long confirmedNanos;

  ConfirmedLeadership(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Runs an action, and if it succeeds, remembers its start time as a time of confirmed leadership.
   * The action must succeed only if a majority of the replicas has accepted this catalog as leader
   * after the action began. A commit is such an action.
   */
  <T extends @Nullable Object> T confirmBy(Callable<T> action) throws Exception {
    long begunNanos = ticker.read();
    T result = action.call();
    synchronized (this) {
      if (confirmedNanos == null || begunNanos - confirmedNanos > 0) {
        confirmedNanos = begunNanos;
      }
    }
    return result;
  }

  /**
   * Returns the time to subtract from a new lease, so that the lease counts from the last
   * confirmation of leadership. If that confirmation is recent ({@link #maxAge}), the result is its
   * age. Otherwise this method confirms the leadership again and returns zero. Call it only after
   * the front end's request for the lease has arrived.
   *
   * @param confirm confirms the leadership; it runs only if the last confirmation is not recent
   */
  Duration leaseDeduction(CacheSettings cache, Callable<?> confirm) throws Exception {
    Duration age = age();
    if (age != null && age.compareTo(maxAge(cache)) < 0) {
      return age;
    }
    var _ = confirmBy(confirm);
    return Duration.ZERO;
  }

  /**
   * Returns the age up to which a confirmation of leadership is recent enough for granting a lease.
   * The lease is shortened by the age of the confirmation, so two limits apply.
   *
   * <p>First, a lease may lose at most a quarter of its length. Second, the front end must still
   * have time to renew the lease. It asks for the renewal after a third of the lease, which leaves
   * two thirds, less the allowance for clock drift, for that call. The lease may lose at most half
   * of this time.
   */
  private static Duration maxAge(CacheSettings cache) {
    Duration lease = cache.lease();
    Duration spare = lease.minus(lease.dividedBy(3)).minus(cache.driftAllowance());
    return Collections.min(List.of(lease.dividedBy(4), spare.dividedBy(2)));
  }

  private synchronized @Nullable Duration age() {
    return confirmedNanos == null ? null : Duration.ofNanos(ticker.read() - confirmedNanos);
  }
}
