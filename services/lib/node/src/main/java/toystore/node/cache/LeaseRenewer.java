package toystore.node.cache;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.UUID;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.ApiException;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;

/**
 * Renews the lease of a front end's product cache after each third of the lease time. {@link
 * CacheSessions} lists the numbered steps of the lease protocol. This class performs the front
 * end's steps: 1 and 3 to renew the lease, and 5 to return it.
 */
public final class LeaseRenewer implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeaseRenewer.class.getName());

  /**
   * How long a front end that stops tries to return its lease. The time is short, because the
   * catalog may be stopping too.
   */
  private static final Duration RETURN_TIME = Duration.ofMillis(200);

  private final ProductCache cache;
  private final LeaderClient catalog;
  private final String url;
  private final Duration lease;
  private final PeriodicTask timer = PeriodicTask.named("lease");

  /**
   * When the next renewal is due. Both the interval between renewals and the lease itself are
   * counted from the time at which the last request was sent. A slow answer therefore causes no gap
   * between two leases.
   */
  private Deadline nextRenewal = Deadline.in(Duration.ZERO);

  /**
   * Whether the catalog accepted the last renewal. Only the thread of the timer uses this field.
   */
  private boolean hasSession;

  /** Whether the lease was valid when the thread of the timer last checked it. */
  private boolean hadLease;

  /**
   * Starts to renew the lease.
   *
   * @param url the address at which the catalog reaches this front end
   */
  public LeaseRenewer(ProductCache cache, LeaderClient catalog, String url, Duration lease) {
    this.cache = cache;
    this.catalog = catalog;
    this.url = url;
    this.lease = lease;
    timer.start(Thread.ofPlatform(), Duration.ZERO, () -> nextRenewal.left(), this::renew);
  }

  private void countLoss() {
    boolean hasLease = cache.leaseValid();
    if (hadLease && !hasLease && !timer.isClosed()) {
      cache.lostLeases.increment();
    }
    hadLease = hasLease;
  }

  private void renew() {
    nextRenewal = Deadline.in(lease.dividedBy(3));
    try {
      // The cache counts the new lease from now, before the first attempt of the call. If the call
      // needs retries, the lease ends earlier at this front end than necessary, but never too late.
      ProductCache.PendingRenewal renewal = cache.beginRenewal(url);
      // The call waits for a whole lease time, after which the answer would be useless. A shorter
      // timeout would close the connection, and the next call would need a new handshake, which is
      // slow under peak load.
      CacheLeaseMessages.Grant grant =
          catalog.ask(CatalogCalls.RENEW_LEASE.with(renewal.message()), Deadline.in(lease));
      // Check for a lost lease before the grant is processed. Afterwards, the new lease would hide
      // that the old one has expired during the call.
      countLoss();
      boolean continues = cache.processGrant(renewal, grant);
      if (hasSession && !continues) {
        LOG.log(Level.INFO, "the catalog has ended this session: the cache is dropped");
      }
      hasSession = continues;
    } catch (ApiException | IOException e) {
      LOG.log(Level.DEBUG, "the lease could not be renewed", e);
    } finally {
      countLoss();
    }
  }

  /**
   * Drops the cache and returns its lease (lease step 5). Otherwise, the catalog would wait for
   * this cache to acknowledge invalidations, and would delay purchases at other front ends until
   * the lease has expired.
   */
  @Override
  public void close() {
    timer.close();
    UUID session = cache.session.id;
    cache.drop();
    try {
      var _ =
          catalog.exchange(
              CatalogCalls.RETURN_LEASE.with(new CacheLeaseMessages.Return(session)),
              Deadline.in(RETURN_TIME));
    } catch (ApiException e) {
      LOG.log(Level.DEBUG, "the lease could not be returned, so it will expire", e);
    }
  }
}
