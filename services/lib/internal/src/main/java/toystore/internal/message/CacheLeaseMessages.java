package toystore.internal.message;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;

/**
 * The messages with which the catalog keeps the caches of front ends up to date
 * (docs/internals/design/cache.md).
 */
public final class CacheLeaseMessages {
  private CacheLeaseMessages() {}

  /**
   * A message from a front end to the catalog that renews the lease on a cache or begins a session.
   * A session begins with an empty cache and ends when the front end empties the cache.
   *
   * @param session the id of the session, which the front end chooses anew whenever it empties its
   *     cache
   * @param url the address to which the catalog sends invalidations
   * @param catalog the id of the catalog process that granted the first lease of the session, or
   *     null before the first grant. Only this process may continue the session, because other
   *     catalog processes do not know which products have changed since the session began
   */
  public record Renewal(UUID session, String url, @Nullable UUID catalog) implements CborRecord {}

  /**
   * A message from the catalog to a front end that grants a lease.
   *
   * @param lengthMs how long the lease is valid, in milliseconds, counted from the time at which
   *     the front end <em>sent</em> the renewal
   * @param continued true if the catalog has sent every invalidation since the session began; if
   *     false, the front end must empty its cache and begin a new session
   * @param catalog the id of the catalog process, which chooses a new id whenever it starts
   */
  public record Grant(long lengthMs, boolean continued, UUID catalog) implements CborRecord {}

  /**
   * A message from the catalog to a front end with the names of products that the front end must
   * remove from its cache.
   */
  public record Invalidation(UUID session, List<String> names) implements CborRecord {
    public Invalidation {
      names = List.copyOf(names);
    }
  }

  /**
   * The response to an {@link Invalidation}: the front end has removed the products from its cache.
   */
  public record InvalidationAck() implements CborRecord {}

  /**
   * A message from a front end to the catalog: the front end has dropped this session and its
   * cache. The response is the same message.
   */
  public record Return(UUID session) implements CborRecord {}
}
