package toystore.node.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.UUID;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortProduct;
import toystore.internal.id.Uuids;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.NodeDetails;
import toystore.node.metrics.Meters;
import toystore.settings.CacheSettings;

/**
 * A bounded cache of products that never shows a stale state. The cache belongs to a session, which
 * is an unbroken series of leases from the catalog. It answers only while the lease of the session
 * is valid. Without a valid lease the cache counts as empty. The catalog sends an invalidation
 * before it publishes a change, that is, before it lets readers see the change.
 *
 * <p>This class makes decisions and sends nothing. {@link CacheSessions} lists the steps of a
 * lease, and docs/internals/design/cache.md has the invariants.
 *
 * <p>The steps of a read:
 *
 * <ol>
 *   <li>The front end reads the cache entry first and the clock second. If the lease is valid at
 *       that time, it was also valid when the entry was read.
 *   <li>On a miss, the front end asks the catalog for the published state.
 *   <li>The front end caches the answer only if the catalog has marked it as cacheable, the lease
 *       has been valid since before the miss, and no invalidation of the product has arrived
 *       meanwhile.
 * </ol>
 */
public class ProductCache {
  /**
   * A miss in progress. Its result is cached only if the product was not invalidated since the miss
   * began.
   *
   * @param leased whether the session had a lease when the miss began; only then is it certain that
   *     the catalog sends the session every later invalidation
   * @param invalidations the number of invalidations of this product when the miss began
   */
  public record Miss(UUID session, boolean leased, String name, long invalidations) {}

  /**
   * A request to renew the lease that has no answer yet, and the time on the monotonic clock just
   * before it was sent.
   */
  public record PendingRenewal(long nanos, CacheLeaseMessages.Renewal message) {}

  private final Duration driftAllowance;
  private final Ticker ticker;
  private final Supplier<UUID> ids;
  private final Supplier<ConcurrentMap<String, ShortProduct.Versioned>> newEntries;
  private final Counter hits;
  private final Counter misses;
  private final Counter invalidated;
  final Counter lostLeases;
  volatile CacheContents session;

  /** Creates an empty cache without a lease. */
  public static ProductCache create(CacheSettings settings, Ticker ticker, MeterRegistry metrics) {
    Counter evictions =
        Meters.counter(
            metrics,
            "toystore.cache.evictions",
            "Products that the cache removed to make room for others.");
    ProductCache cache =
        new ProductCache(
            settings.driftAllowance(),
            ticker,
            Uuids::fresh,
            () -> CacheContents.boundedEntries(settings.size(), evictions),
            metrics);
    Meters.gauge(
        metrics,
        "toystore.cache.entries",
        "Products in the cache.",
        () -> cache.session.entries.size());
    Meters.gauge(
        metrics,
        "toystore.cache.lease.valid",
        "1 if the cache may answer product reads, otherwise 0.",
        () -> cache.leaseValid() ? 1 : 0);
    return cache;
  }

  ProductCache(
      Duration driftAllowance,
      Ticker ticker,
      Supplier<UUID> ids,
      Supplier<ConcurrentMap<String, ShortProduct.Versioned>> newEntries,
      MeterRegistry metrics) {
    this.driftAllowance = driftAllowance;
    this.ticker = ticker;
    this.ids = ids;
    this.newEntries = newEntries;
    this.hits =
        Meters.counter(metrics, "toystore.cache.hits", "Product reads that the cache answered.");
    this.misses =
        Meters.counter(metrics, "toystore.cache.misses", "Product reads that went to the catalog.");
    this.invalidated =
        Meters.counter(
            metrics,
            "toystore.cache.invalidations",
            "Products that the catalog told the cache to remove.");
    this.lostLeases =
        Meters.counter(
            metrics,
            "toystore.cache.leases.lost",
            "Leases that expired before their renewal, or whose session the catalog ended.");
    this.session = newSession();
  }

  /** Creates a copy, so that a test can try different next steps from the same state. */
  ProductCache(ProductCache other, Supplier<UUID> ids) {
    this.driftAllowance = other.driftAllowance;
    this.ticker = other.ticker;
    this.ids = ids;
    this.newEntries = other.newEntries;
    this.hits = other.hits;
    this.misses = other.misses;
    this.invalidated = other.invalidated;
    this.lostLeases = other.lostLeases;
    this.session = new CacheContents(other.session, newEntries.get());
  }

  private CacheContents newSession() {
    return new CacheContents(ids.get(), newEntries.get());
  }

  /** Returns the product if it is cached under a valid lease, otherwise null. */
  public ShortProduct.@Nullable Versioned get(String name) {
    CacheContents current = session;
    ShortProduct.Versioned product = current.entries.get(name);
    // This method reads the entry first and the clock second (read step 1). If the lease is valid
    // now, it was also valid when the entry was read.
    if (product != null && isLeaseValid(current, ticker.read())) {
      hits.increment();
      return product;
    }
    misses.increment();
    return null;
  }

  boolean isLeaseValid(CacheContents current, long nowNanos) {
    return current.catalog != null && current.leaseEndsNanos - nowNanos > 0;
  }

  /** Begins a miss (read step 2), before the product is requested from the catalog. */
  public Miss beginMiss(String name) {
    CacheContents current = session;
    return new Miss(
        current.id, current.catalog != null, name, current.invalidations.getOrDefault(name, 0L));
  }

  /**
   * Caches the result of a miss (read step 3), unless the product was invalidated since the miss
   * began or the session has ended.
   */
  public void fill(Miss miss, ShortProduct.Versioned product) {
    CacheContents current = session;
    if (!miss.session().equals(current.id)
        || !miss.leased()
        || !isLeaseValid(current, ticker.read())) {
      return;
    }
    // Check and store inside compute(), so that no invalidation of this product can run between the
    // two steps.
    current.invalidations.compute(
        miss.name(),
        (name, count) -> {
          long now = count == null ? 0 : count;
          if (isUnchangedSince(miss, now)) {
            current.entries.put(name, product);
          }
          return now;
        });
  }

  /** Whether the product was not invalidated since the miss began. */
  boolean isUnchangedSince(Miss miss, long invalidations) {
    return miss.invalidations() == invalidations;
  }

  /** Removes products. Returns false if the invalidation is for a session that has ended. */
  public boolean invalidate(UUID sessionId, Collection<String> names) {
    CacheContents current = session;
    if (!current.id.equals(sessionId)) {
      return false;
    }
    for (String name : names) {
      current.invalidations.compute(
          name,
          (n, count) -> {
            current.entries.remove(n);
            return count == null ? 1 : count + 1;
          });
    }
    invalidated.increment(names.size());
    return true;
  }

  /**
   * Begins a renewal of the lease (lease step 1). Reads the clock before the request is sent, so
   * that the lease expires here before it expires at the catalog.
   *
   * @param url the address at which the catalog reaches this front end
   */
  public PendingRenewal beginRenewal(String url) {
    CacheContents current = session;
    return new PendingRenewal(
        ticker.read(), new CacheLeaseMessages.Renewal(current.id, url, current.catalog));
  }

  /**
   * Processes the catalog's answer to a renewal (lease step 3). If the session has ended, drops the
   * cache and returns false.
   */
  public boolean processGrant(PendingRenewal renewal, CacheLeaseMessages.Grant grant) {
    CacheContents current = session;
    if (!current.id.equals(renewal.message().session())) {
      return true;
    }
    if (!grant.continued()) {
      // The session may have missed an invalidation, so nothing in the cache may be used again.
      drop();
      return false;
    }
    if (grant.lengthMs() > 0) {
      current.leaseEndsNanos = leaseEnds(renewal, grant);
      current.catalog = grant.catalog();
    }
    return true;
  }

  long leaseEnds(PendingRenewal renewal, CacheLeaseMessages.Grant grant) {
    return renewal.nanos() + Duration.ofMillis(grant.lengthMs()).minus(driftAllowance).toNanos();
  }

  /** Drops the cache and its session. The next lease begins a new session. */
  void drop() {
    session = newSession();
  }

  /**
   * Returns the size, the lease state and the counters of this cache, for the status of the front
   * end.
   */
  public NodeDetails.Cache describe(long maxSize) {
    return new NodeDetails.Cache(
        session.entries.size(),
        maxSize,
        leaseValid(),
        (long) hits.count(),
        (long) misses.count(),
        (long) invalidated.count());
  }

  /** Whether the lease is valid, so that products may be answered from the cache. */
  public boolean leaseValid() {
    return isLeaseValid(session, ticker.read());
  }
}
