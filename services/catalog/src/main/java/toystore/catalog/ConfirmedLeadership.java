package toystore.catalog;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import toystore.settings.CacheSettings;

/**
 * The latest time at which no other catalog had taken over. A successor waits for one lease from
 * its start, so a lease that counts from this time needs no new confirmation, which would cost a
 * round among the replicas. Thread-safe.
 */
final class ConfirmedLeadership {
  private final Ticker ticker;
  private @Nullable Long confirmedNanos;

  ConfirmedLeadership(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Runs an action that succeeds only if a majority has followed this catalog after its beginning.
   */
  <T extends @Nullable Object> T by(Callable<T> action) throws Exception {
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
   * Returns how much shorter than usual a lease must be whose request arrived before this call.
   *
   * @param confirm runs unless the last confirmation is recent
   */
  Duration leaseDeduction(CacheSettings cache, Callable<?> confirm) throws Exception {
    Duration age = age();
    if (age != null && age.compareTo(maxAge(cache)) < 0) {
      return age;
    }
    var _ = by(confirm);
    return Duration.ZERO;
  }

  /**
   * A front end renews after a third of a lease. Half of the time after that stays for its call.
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
