package toystore.node.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import toystore.internal.id.Uuids;
import toystore.internal.message.CacheLeaseMessages;

/**
 * The catalog's side of the leases of product caches (Gray &amp; Cheriton 1989). A <em>session</em>
 * is one front end's unbroken series of leases. From the first lease of a session on, the catalog
 * sends that session every invalidation. A session whose lease has expired has ended; its front end
 * begins another session with an empty cache and a new id. The catalog never accepts the id of an
 * ended session again. If the catalog's answer that the session has ended is lost, the front end
 * repeats the request and gets the same answer.
 *
 * <p>This class makes decisions and sends nothing. docs/internals/design/cache.md has the
 * invariants.
 *
 * <p>The steps of a lease:
 *
 * <ol>
 *   <li>After each third of the lease time, the front end reads its clock and asks for a lease.
 *   <li>The catalog confirms that it leads ({@code ConfirmedLeadership}), and grants the lease. If
 *       the session has ended or began at another catalog process, the answer has {@code continued
 *       = false}.
 *   <li>For the front end, the lease begins at the time that it read in step 1, and is shortened by
 *       {@code cache.drift-allowance}. After an answer with {@code continued = false}, the front
 *       end drops its cache and begins another session.
 *   <li>The catalog does not extend the lease of a session that has left an invalidation unanswered
 *       for a quarter of the lease time.
 *   <li>A front end that stops drops its cache and returns its lease.
 * </ol>
 */
public class CacheSessions {
  /**
   * The number of ended sessions whose ids are remembered, so that a delayed renewal cannot begin
   * one of them again. Older ids can be forgotten, because a renewal is in transit for seconds at
   * most.
   */
  private static final int MAX_ENDED = 10_000;

  /** A session that must receive an invalidation, and the address of its front end. */
  record Recipient(UUID session, String url) {}

  /** Identifies this catalog process. Front ends repeat it in each renewal. */
  private final UUID catalogId;

  private final Ticker ticker;
  private final Duration lease;
  final Map<UUID, GrantedSession> sessions = new HashMap<>();
  final Set<UUID> endedIds = new LinkedHashSet<>();

  /** Whether sessions may begin. */
  private boolean open;

  private long closedNanos;

  /** Creates a set of sessions that is closed: none may begin before {@link #open} is called. */
  public CacheSessions(Ticker ticker, Duration lease) {
    this(ticker, lease, Uuids::fresh);
  }

  CacheSessions(Ticker ticker, Duration lease, Supplier<UUID> ids) {
    this.catalogId = ids.get();
    this.ticker = ticker;
    this.lease = lease;
    this.closedNanos = ticker.read();
  }

  /** Creates a copy, so that a test can try different next steps from the same state. */
  CacheSessions(CacheSessions other) {
    this.catalogId = other.catalogId;
    this.ticker = other.ticker;
    this.lease = other.lease;
    this.open = other.open;
    this.closedNanos = other.closedNanos;
    this.endedIds.addAll(other.endedIds);
    other.sessions.forEach((id, session) -> sessions.put(id, new GrantedSession(session)));
  }

  /**
   * Ends all sessions, and refuses new sessions until {@link #open} is called. Call this when this
   * catalog starts or stops leading. Front ends learn from their next renewal that their session
   * has ended.
   *
   * <p>The ended sessions still receive invalidations, because their front ends may still answer
   * from their caches. A catalog that has just lost its leadership may have pending purchases,
   * which change products. It answers these purchases only when every session has acknowledged the
   * invalidation or its lease has expired.
   */
  public synchronized void close() {
    open = false;
    closedNanos = ticker.read();
    sessions.values().forEach(s -> s.ended = true);
  }

  /**
   * Returns how long a new leader must still wait before it publishes products, that is, before it
   * lets readers see them. The wait ends one full lease after the last {@link #close}. Until then,
   * caches may still have a lease from an earlier leader, and show older states of products than
   * this leader has.
   */
  public synchronized Duration untilOpen() {
    return Duration.ofNanos(closedNanos + lease.toNanos() - ticker.read());
  }

  public Duration lease() {
    return lease;
  }

  /** Allows sessions to begin. Each session then receives every invalidation. */
  public synchronized void open() {
    open = true;
  }

  /**
   * Remembers the id of an ended session. Always returns true, so that {@link #removeExpired} can
   * call this method in a condition.
   */
  private boolean rememberEnded(UUID id) {
    endedIds.add(id);
    if (endedIds.size() > MAX_ENDED) {
      endedIds.remove(endedIds.iterator().next());
    }
    return true;
  }

  boolean hasEnded(UUID id) {
    return endedIds.contains(id);
  }

  /**
   * Renews a lease, or begins a session (step 2). A session that has left an invalidation
   * unacknowledged for a quarter of its lease gets no new lease (step 4). A front end that can send
   * renewals but cannot receive invalidations therefore delays purchases only once, by little more
   * than one lease.
   *
   * <p>Call this only if this catalog has confirmed that it leads. A deposed catalog must not
   * extend a lease, even before it learns that it is deposed. The reason is that a new leader waits
   * for only one lease time after it began to lead, and then assumes that all earlier leases have
   * expired.
   *
   * @param confirmationAge the time since this catalog was last certain to be the leader, or zero
   *     if it has confirmed its leadership after the renewal arrived. The granted lease is shorter
   *     by this time, so that it expires before the wait of a new leader ends
   */
  public synchronized CacheLeaseMessages.Grant renew(
      CacheLeaseMessages.Renewal renewal, Duration confirmationAge) {
    long now = ticker.read();
    Duration length = lease.minus(confirmationAge);
    GrantedSession session = sessions.get(renewal.session());
    if (session == null) {
      if (!open || renewal.catalog() != null || hasEnded(renewal.session())) {
        return grant(Duration.ZERO, false);
      }
      removeExpired(now);
      sessions.put(renewal.session(), new GrantedSession(renewal.url(), now + lease.toNanos()));
      return grant(length, true);
    }
    if (renewal.catalog() != null && !renewal.catalog().equals(catalogId)) {
      // End the session, because another catalog process granted its first lease. This catalog has
      // an entry for the session only because a delayed copy of the session's first request arrived
      // here.
      session.ended = true;
    }
    if (session.ended || session.hasExpired(now)) {
      session.ended = true;
      return grant(Duration.ZERO, false);
    }
    if (session.isLateWithAcknowledgement(now, lease.toNanos() / 4)) {
      return grant(Duration.ZERO, true);
    }
    session.expiresNanos = now + lease.toNanos();
    return grant(length, true);
  }

  private CacheLeaseMessages.Grant grant(Duration length, boolean continued) {
    return new CacheLeaseMessages.Grant(length.toMillis(), continued, catalogId);
  }

  private void removeExpired(long now) {
    sessions
        .entrySet()
        .removeIf(entry -> entry.getValue().hasExpired(now) && rememberEnded(entry.getKey()));
  }

  /** Begins an invalidation, and returns the sessions that have to acknowledge it. */
  synchronized List<Recipient> beginInvalidation() {
    List<Recipient> recipients = recipients();
    long now = ticker.read();
    sessions.values().forEach(session -> session.invalidationSent(now));
    return recipients;
  }

  /** The sessions whose leases have not expired. */
  synchronized List<Recipient> recipients() {
    removeExpired(ticker.read());
    List<Recipient> recipients = new ArrayList<>();
    sessions.forEach((id, session) -> recipients.add(new Recipient(id, session.url)));
    return recipients;
  }

  /** Records that a session has removed the invalidated products. */
  synchronized void acknowledged(UUID id) {
    GrantedSession session = sessions.get(id);
    if (session != null) {
      session.acknowledged();
    }
  }

  /** Records that a front end has dropped this session and its cache. */
  public synchronized void dropped(UUID id) {
    sessions.remove(id);
    var _ = rememberEnded(id);
  }

  /** The remaining lease of a session; zero or negative if the lease has expired. */
  synchronized Duration remainingLease(UUID id) {
    GrantedSession session = sessions.get(id);
    return session == null ? Duration.ZERO : Duration.ofNanos(session.expiresNanos - ticker.read());
  }

  /** The number of sessions whose leases have not expired. */
  public synchronized int size() {
    removeExpired(ticker.read());
    return sessions.size();
  }
}
