package toystore.node.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import io.micrometer.core.instrument.Counter;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortProduct;

/**
 * The products that a front end has cached during one session with the catalog, and the lease of
 * this session. A session is an unbroken series of leases.
 */
final class CacheContents {
  final UUID id;
  final ConcurrentMap<String, ShortProduct.Versioned> entries;

  /** The number of invalidations of each product that was ever invalidated in this session. */
  final ConcurrentHashMap<String, Long> invalidations = new ConcurrentHashMap<>();

  volatile long leaseEndsNanos;

  /**
   * The id of the catalog process that granted the first lease, or null if no lease has been
   * granted yet.
   */
  volatile @Nullable UUID catalog;

  CacheContents(UUID id, ConcurrentMap<String, ShortProduct.Versioned> entries) {
    this.id = id;
    this.entries = entries;
  }

  /** Creates a copy, so that a test can try different next steps from the same state. */
  CacheContents(CacheContents other, ConcurrentMap<String, ShortProduct.Versioned> entries) {
    this(other.id, entries);
    entries.putAll(other.entries);
    invalidations.putAll(other.invalidations);
    leaseEndsNanos = other.leaseEndsNanos;
    catalog = other.catalog;
  }

  /** Creates a map for the products of a session. When the map is full, it evicts products. */
  static ConcurrentMap<String, ShortProduct.Versioned> boundedEntries(int size, Counter evictions) {
    return Caffeine.newBuilder()
        .maximumSize(size)
        .executor(Runnable::run)
        .evictionListener(
            (@Nullable String name, ShortProduct.@Nullable Versioned product, RemovalCause cause) ->
                evictions.increment())
        .<String, ShortProduct.Versioned>build()
        .asMap();
  }
}
