package toystore.catalog;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.node.cache.CacheSessions;
import toystore.replica.LeadershipListener;

/**
 * Ends all cache leases before a planned transfer of leadership, and records this in the Raft log.
 * The next leader can then serve at once. Otherwise it would first have to wait for one full lease.
 * This catalog continues to sell during the preparation, and front ends read products from it
 * instead of from their caches.
 *
 * <p>If the Raft engine abandons the transfer, this catalog grants leases again.
 *
 * <p>Before the next leader grants a lease, it records in the Raft log that leases may exist again.
 */
final class TransferPreparation implements LeadershipListener {
  private static final System.Logger LOG = System.getLogger(TransferPreparation.class.getName());

  /**
   * The time after which a transfer is considered abandoned. The Raft engine calls {@link
   * #readyForTransfer} repeatedly while it wants to transfer the leadership, and this time counts
   * from its last call.
   */
  static final Duration ABANDONED_AFTER = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(50);

  private final CatalogOpening opening;
  private final CacheSessions sessions;
  private final CatalogState state;
  private final CatalogProposer proposer;
  private final Duration abandonedAfter;

  private long term;

  /**
   * Identifies the period of leadership whose transfer is being prepared ({@link
   * CatalogOpening#currentLeadership}), or is null if no preparation is running.
   */
  private @Nullable CompletableFuture<Void> preparing;

  private boolean ready;
  private long askedNanos;

  TransferPreparation(
      CatalogOpening opening,
      CacheSessions sessions,
      CatalogState state,
      CatalogProposer proposer,
      Duration abandonedAfter) {
    this.opening = opening;
    this.sessions = sessions;
    this.state = state;
    this.proposer = proposer;
    this.abandonedAfter = abandonedAfter;
  }

  @Override
  public synchronized void leadershipStarted(long newTerm) {
    term = newTerm;
  }

  @Override
  public synchronized boolean readyForTransfer() {
    CompletableFuture<Void> leadership = opening.currentLeadership();
    if (!CatalogOpening.isOpen(leadership)) {
      // There is nothing to prepare. This catalog has granted no leases yet, and it cannot declare
      // that the leases of an earlier leader have ended.
      return true;
    }
    askedNanos = System.nanoTime();
    if (preparing == null) {
      preparing = leadership;
      ready = false;
      long leading = term;
      Thread.ofVirtual().name("prepare-transfer").start(() -> prepare(leadership, leading));
    }
    return ready && opening.isCurrent(preparing);
  }

  private void prepare(CompletableFuture<Void> leadership, long leading) {
    try {
      if (opening.endSessions(leadership)) {
        Thread.sleep(sessions.untilOpen());
        var _ = proposer.apply(new CatalogCommand.Leases(proposer.timeMs(), leading));
        setReady(state.leasesEnded());
        LOG.log(Level.INFO, "all cache leases have ended, so that another catalog can lead");
        while (opening.isCurrent(leadership) && !isAbandoned()) {
          Thread.sleep(POLL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      CatalogProposer.logUnlessDeposed("ending all cache leases", e);
    } finally {
      finish(leadership);
    }
  }

  private synchronized void setReady(boolean ended) {
    ready = ended;
  }

  private synchronized boolean isAbandoned() {
    if (System.nanoTime() - askedNanos <= abandonedAfter.toNanos()) {
      return false;
    }
    ready = false;
    return true;
  }

  private void finish(CompletableFuture<Void> leadership) {
    setReady(false);
    try {
      opening.resumeSessions(leadership);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      preparing = null;
    }
  }
}
