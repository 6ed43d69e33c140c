package toystore.protocol.message;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.CborReader;
import toystore.protocol.codec.CborValue;
import toystore.protocol.codec.CborWriter;

/**
 * The messages with which the catalog keeps the caches of front ends up to date
 * (docs/design/cache.md).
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
  public record Renewal(UUID session, String url, @Nullable UUID catalog) implements CborValue {
    @Override
    public void write(CborWriter out) {
      out.array(3).id(session).text(url).id(catalog);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Renewal read(CborReader in) throws IOException {
      return in.array(3, i -> new Renewal(i.id(), i.text(), i.idOrNull()));
    }
  }

  /**
   * A message from the catalog to a front end that grants a lease.
   *
   * @param lengthMs how long the lease is valid, in milliseconds, counted from the moment when the
   *     front end <em>sent</em> the renewal
   * @param continued true if the catalog has sent every invalidation since the session began; if
   *     false, the front end must empty its cache and begin a new session
   * @param catalog the id of the catalog process, which chooses a new id whenever it starts
   */
  public record Grant(long lengthMs, boolean continued, UUID catalog) implements CborValue {
    @Override
    public void write(CborWriter out) {
      out.array(3).number(lengthMs).flag(continued).id(catalog);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Grant read(CborReader in) throws IOException {
      return in.array(3, i -> new Grant(i.number(), i.flag(), i.id()));
    }
  }

  /**
   * A message from the catalog to a front end with the names of products that the front end must
   * remove from its cache.
   */
  public record Invalidation(UUID session, List<String> names) implements CborValue {
    public Invalidation {
      names = List.copyOf(names);
    }

    @Override
    public void write(CborWriter out) {
      out.array(2).id(session).array(names.size());
      names.forEach(out::text);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Invalidation read(CborReader in) throws IOException {
      return in.array(2, i -> new Invalidation(i.id(), i.list(CborReader::text)));
    }
  }

  /**
   * The response to an {@link Invalidation}: the front end has removed the products from its cache.
   */
  public record InvalidationAck() implements CborValue {
    @Override
    public void write(CborWriter out) {
      out.array(0);
    }
  }

  /**
   * A message from a front end to the catalog: the front end has dropped this session and its
   * cache. The response is the same message.
   */
  public record Return(UUID session) implements CborValue {
    @Override
    public void write(CborWriter out) {
      out.array(1).id(session);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Return read(CborReader in) throws IOException {
      return in.array(1, i -> new Return(i.id()));
    }
  }
}
