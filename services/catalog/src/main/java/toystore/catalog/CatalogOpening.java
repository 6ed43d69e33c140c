package toystore.catalog;

import static java.util.Objects.requireNonNullElse;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.node.cache.CacheSessions;
import toystore.node.cache.ChangePublisher;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.RestockPolicy;
import toystore.replica.LeadershipListener;

/**
 * Decides when this catalog is <em>open</em>, which means that it may publish products to readers.
 * A catalog that becomes leader opens after one full cache lease. Until then, the caches of front
 * ends can contain products that an earlier leader published. The catalog opens at once if the
 * earlier leader has ended all leases ({@link TransferPreparation}).
 *
 * <p>The earlier leader may have had a longer {@code cache.lease}. So the Raft log records the
 * length of the leases, and a new leader waits for the longer of the recorded length and its own.
 * If the two lengths differ, the leader records its own length after this wait and before it grants
 * a lease.
 */
final class CatalogOpening implements LeadershipListener {
  private static final System.Logger LOG = System.getLogger(CatalogOpening.class.getName());
  private static final long RETRY_MS = 200;

  /**
   * The most products in one Raft log entry of the import of a new store's initial products. Even
   * with the longest names, such an entry fits in one message between replicas. Products with a
   * sale setup need more room, so fewer of them fit ({@link #startOfPart}).
   */
  private static final int PART_SIZE = 2_000;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final ChangePublisher publisher;
  private final CacheSessions sessions;
  private volatile List<ProductCsv.Item> firstProducts;
  private final Runnable onOpen;

  /**
   * Completes when the catalog opens in the current leadership. Each leadership has its own {@link
   * CompletableFuture}.
   */
  private volatile CompletableFuture<Void> opened = new CompletableFuture<>();

  /** The term of the current leadership. */
  private long term;

  /**
   * Creates a closed catalog.
   *
   * @param firstProducts imported if the catalog has no products
   * @param onOpen called each time the catalog opens
   */
  CatalogOpening(
      CatalogState state,
      CatalogProposer proposer,
      ChangePublisher publisher,
      CacheSessions sessions,
      List<ProductCsv.Item> firstProducts,
      Runnable onOpen) {
    this.state = state;
    this.proposer = proposer;
    this.publisher = publisher;
    this.sessions = sessions;
    this.firstProducts = firstProducts;
    this.onOpen = onOpen;
  }

  @Override
  public synchronized void leadershipStarted(long newTerm) {
    term = newTerm;
    CompletableFuture<Void> leadership = close();
    Thread.ofVirtual().name("open-catalog").start(() -> open(leadership, newTerm));
  }

  @Override
  public synchronized void leadershipEnded() {
    close();
  }

  /**
   * Closes the catalog, and fails the requests that wait until the catalog opens. The clients retry
   * these requests.
   */
  private CompletableFuture<Void> close() {
    CompletableFuture<Void> previous = opened;
    CompletableFuture<Void> next = new CompletableFuture<>();
    opened = next;
    sessions.close();
    previous.completeExceptionally(new IllegalStateException("the leader has changed"));
    return next;
  }

  /**
   * Waits for the length of one lease ({@link CacheSessions#untilOpen}), and then opens the
   * catalog. A catalog without products does not wait, because no cache can contain a product yet.
   * A catalog also does not wait if the earlier leader has recorded in the Raft log that all leases
   * have ended.
   */
  private void open(CompletableFuture<Void> leadership, long leading) {
    try {
      boolean noLeases = state.isEmpty() || state.leasesEnded();
      prepareProducts(leadership);
      if (state.leasesEnded() || state.isJustRestored()) {
        allowLeases(leadership);
      }
      long ownMs = sessions.lease().toMillis();
      long loggedMs = requireNonNullElse(state.leaseMs(), ownMs);
      if (!noLeases) {
        Thread.sleep(sessions.untilOpen().plusMillis(Math.max(0, loggedMs - ownMs)));
      }
      if (loggedMs != ownMs) {
        log(new CatalogCommand.LeaseLength(proposer.timeMs(), leading, ownMs), leadership);
      }
      publishAndOpen(leadership);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      leadership.completeExceptionally(e);
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "the catalog could not be opened", e);
      leadership.completeExceptionally(e);
    }
  }

  /**
   * Writes this catalog's length of cache leases to the Raft log, if the catalog is open and no
   * length is recorded yet.
   */
  void logFirstLeaseLength() throws Exception {
    long leading;
    synchronized (this) {
      if (!isOpen() || state.leaseMs() != null) {
        return;
      }
      leading = term;
    }
    long lengthMs = sessions.lease().toMillis();
    var _ = proposer.apply(new CatalogCommand.LeaseLength(proposer.timeMs(), leading, lengthMs));
  }

  private synchronized void publishAndOpen(CompletableFuture<Void> leadership) {
    // Do not open if this catalog has lost the leadership during the wait for old leases. If it
    // becomes leader again, it must repeat that wait.
    if (isCurrent(leadership)) {
      publisher.publishAtOnce(ProductViews.toPublish(state.products().all()));
      sessions.open();
      onOpen.run();
      leadership.complete(null);
    }
  }

  /**
   * Imports the initial products if the catalog has none, and normalizes product names that an
   * older release has stored. Retries until both are done or another catalog leads. Each attempt
   * first checks the state, so a command that timed out but was still applied is not proposed
   * again.
   */
  private void prepareProducts(CompletableFuture<Void> leadership) throws InterruptedException {
    while ((state.isEmpty() || state.products().hasOldNames()) && isCurrent(leadership)) {
      try {
        if (state.isEmpty()) {
          importParts(firstProducts, leadership);
        } else {
          var _ = proposer.apply(new CatalogCommand.Rename(proposer.timeMs()));
        }
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        CatalogProposer.logUnlessDeposed("preparing the products", e);
        Thread.sleep(RETRY_MS);
      }
    }
  }

  /**
   * Records in the Raft log that front ends may have leases. If the Raft log says that all leases
   * have ended, a catalog must call this method before it grants the first lease.
   */
  private void allowLeases(CompletableFuture<Void> leadership) throws InterruptedException {
    log(CatalogCommand.Leases.possible(proposer.timeMs()), leadership);
  }

  /** Proposes a command, and retries until the command is applied or another catalog leads. */
  private void log(CatalogCommand command, CompletableFuture<Void> leadership)
      throws InterruptedException {
    while (isCurrent(leadership)) {
      try {
        var _ = proposer.apply(command);
        return;
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        CatalogProposer.logUnlessDeposed("allowing cache leases", e);
        Thread.sleep(RETRY_MS);
      }
    }
  }

  /**
   * Ends all cache sessions and lets no new session begin, although this catalog stays open. A
   * session is one front end's unbroken series of leases. Without a session, a front end sends
   * every product read to this catalog.
   *
   * @return whether this catalog still leads
   */
  synchronized boolean endSessions(CompletableFuture<Void> leadership) {
    if (isCurrent(leadership)) {
      sessions.close();
    }
    return isCurrent(leadership);
  }

  /**
   * Lets cache sessions begin again after {@link #endSessions}. First it records in the Raft log
   * that front ends may have leases. It does so even if the applied state already says this,
   * because an earlier command that declares all leases ended may still be waiting to be applied.
   */
  void resumeSessions(CompletableFuture<Void> leadership) throws InterruptedException {
    allowLeases(leadership);
    synchronized (this) {
      if (isCurrent(leadership)) {
        sessions.open();
      }
    }
  }

  /**
   * Frees the list of a new store's initial products once they have been imported. Leaders and
   * followers call this method.
   */
  void releaseFirstProducts() {
    if (!state.isEmpty()) {
      firstProducts = List.of();
    }
  }

  /**
   * Imports the products in parts, beginning with the part that contains the last products ({@link
   * CatalogCommand.Import}).
   */
  private void importParts(List<ProductCsv.Item> products, CompletableFuture<Void> leadership)
      throws Exception {
    int end = products.size();
    if (end == 0) {
      var _ = proposer.apply(new CatalogCommand.Import(proposer.timeMs(), 0, 0, List.of(), false));
    }
    boolean choosesRefills =
        products.stream()
            .skip(DefaultRefills.toys(products.stream().map(ProductCsv.Item::name).toList()))
            .anyMatch(item -> item.restock() == RestockPolicy.AUTO);
    while (end > 0 && isCurrent(leadership)) {
      int position = startOfPart(products, end);
      long wallMs = System.currentTimeMillis();
      List<CatalogCommand.Line> lines =
          products.subList(position, end).stream()
              .map(item -> CatalogCommand.Line.of(item, wallMs))
              .toList();
      var _ =
          proposer.apply(
              new CatalogCommand.Import(
                  proposer.timeMs(),
                  products.size(),
                  position,
                  lines,
                  choosesRefills && position == 0));
      end = position;
      if (end > 0) {
        // Wait until this part is written to H2 before proposing the next part. Otherwise the parts
        // would fill the write-behind queue, and H2 would write them in one large transaction,
        // during which no entry could be applied. On a busy machine, the leader would then seem to
        // hang.
        var _ = state.persist().join();
      }
    }
    if (end == 0) {
      // Pass the count as a string. To format a number, the logger would load the JDK's locale
      // data, which would delay the start.
      LOG.log(Level.INFO, "imported {0} products", Integer.toString(products.size()));
    }
  }

  /**
   * Returns the start index of the part of the import that ends at {@code end}, exclusive. A part
   * has room for about {@link #PART_SIZE} products without a sale setup. A sale setup takes the
   * room of one more product, and so does each pool that the product uses. A description takes room
   * according to its length.
   */
  static int startOfPart(List<ProductCsv.Item> products, int end) {
    int position = end;
    for (int size = 0; position > 0 && size < PART_SIZE; size++) {
      SetupChange setup = products.get(--position).setup();
      size +=
          setup == null
              ? 0
              : 1
                  + requireNonNullElse(setup.uses(), List.of()).size()
                  + Math.ceilDiv(setup.described().bytes(), ByteBudget.FIXED);
    }
    return position;
  }

  /**
   * Waits until this catalog opens or its leadership changes.
   *
   * @return true if the catalog has opened; false if its leadership changed or the opening failed
   */
  boolean awaitDecided() {
    return opened.handle((done, failure) -> failure == null).join();
  }

  /** Returns the future that completes when the catalog opens in the current leadership. */
  CompletableFuture<Void> currentLeadership() {
    return opened;
  }

  /** Whether this future still belongs to the current leadership. */
  @SuppressWarnings("ReferenceEquality") // each leadership has its own CompletableFuture
  boolean isCurrent(CompletableFuture<Void> leadership) {
    return opened == leadership;
  }

  /** Whether products may be published now. */
  boolean isOpen() {
    return isOpen(opened);
  }

  static boolean isOpen(CompletableFuture<Void> leadership) {
    return leadership.isDone() && !leadership.isCompletedExceptionally();
  }

  /**
   * Waits until the catalog is open.
   *
   * @throws ApiException 503 if it does not open in time
   */
  void awaitOpen(Duration timeout) throws InterruptedException {
    try {
      opened.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new ApiException(503, "the catalog is not open yet", e);
    }
  }

  /**
   * Whether this catalog leads and is open. Otherwise the periodic tasks of the leader do not run.
   */
  boolean leads() {
    return proposer.leads() && isOpen();
  }

  /** Whether the node is ready. A follower is always ready; a leader is ready once it is open. */
  boolean isReady() {
    return !proposer.leads() || isOpen();
  }
}
