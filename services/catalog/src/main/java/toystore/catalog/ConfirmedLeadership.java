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
 * <p>The catalog uses this time to grant cache leases without confirming its leadership for each
 * lease, which would cost a round trip to the other replicas. A new leader waits for the length of
 * one lease after it takes over. So a lease is safe if its length is counted from the remembered
 * time.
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
   * Returns the time by which a lease must be shortened. This is the age of the last confirmation
   * of leadership if that confirmation is recent. Otherwise this method confirms the leadership
   * again and returns zero. The request for the lease must have arrived before this call.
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
   * Returns the age below which a confirmation is recent, and so the limit for shortening a lease.
   * It is at most a quarter of a lease. A front end asks for a renewal after a third of a lease. At
   * least half of the remaining time, after the allowance for clock drift, must be left for that
   * call.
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
