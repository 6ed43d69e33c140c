package toystore.node.cache;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.ProductReadRequest;
import toystore.node.metrics.TimerBuckets;
import toystore.node.rpc.Batcher;
import toystore.runtime.call.NodeCaller;
import toystore.settings.BatchSettings;

/**
 * Publishes changes of products so that product reads stay linearizable although front ends cache
 * them (promise P5 in docs/internals/correctness.md). While a change becomes durable, all caches
 * receive an invalidation. When the change is durable and all caches have removed the product, the
 * change is published: readers see it, and the purchase that caused it is answered.
 *
 * <p>An invalidation round sends one message to each session, that is, to each front end's cache
 * that has a lease. Changes that are announced during a round form the next round and share its
 * messages. docs/internals/design/cache.md has the invariants.
 *
 * <p>The steps of a change:
 *
 * <ol>
 *   <li>The catalog announces the products that a command will probably change, and submits the
 *       command to the Raft log.
 *   <li>While the command is being committed, the catalog sends an invalidation to each session. It
 *       retries until the session answers or its lease expires. It skips products that no cache has
 *       read since their last invalidation.
 *   <li>When the commit and the invalidation are both complete, the change is published.
 *   <li>If the command is refused or its outcome is unknown, the change ends unpublished. If the
 *       command is applied later, the catalog invalidates the caches and publishes the change
 *       before it sends the first answer that mentions the change.
 *   <li>The command that releases a hold does not list its products, so they cannot be announced.
 *       They are invalidated after the commit.
 * </ol>
 */
public final class ChangePublisher implements AutoCloseable {
  private final CacheSessions sessions;
  private final InvalidationSender sender;
  private final PublishedProducts published = new PublishedProducts();
  private final Timer rounds;
  private final Batcher<PendingChange, Boolean> batches;

  /** Creates a publisher without any products. */
  public ChangePublisher(
      NodeCaller caller, CacheSessions sessions, BatchSettings sizes, MeterRegistry metrics) {
    this.sessions = sessions;
    this.sender = new InvalidationSender(caller, sessions);
    this.rounds =
        TimerBuckets.REQUEST.timer(
            metrics,
            "toystore.invalidation.round.seconds",
            "Time until all caches have removed the products that changed.");
    // The batcher has only one sending thread, so only one round runs at a time. Changes that are
    // announced during a round form the next round.
    this.batches = new Batcher<>("publish", sizes.maxSize(), sizes.maxQueued(), 1, this::runRound);
  }

  /** An announced change. The caller must close it even if the change does not happen. */
  public final class Announcement implements AutoCloseable {
    private final PendingChange change;
    private final CompletableFuture<Boolean> invalidated = new CompletableFuture<>();

    private Announcement(Collection<String> names) {
      this.change = new PendingChange(published, names);
    }

    /**
     * Sends the invalidations (step 2), unless no cache can contain the products. If a round is in
     * progress, the next round sends them; otherwise this thread sends them at once. Call this
     * once, after the change was submitted to the Raft log, so that the round and the commit run at
     * the same time.
     */
    public void invalidate() {
      if (change.stage() == PendingChange.Stage.INVALIDATED) {
        invalidated.complete(true);
        return;
      }
      batches
          .sendAll(List.of(change))
          .getFirst()
          .whenComplete((all, e) -> {
            if (e == null) {
              invalidated.complete(all);
            } else {
              invalidated.completeExceptionally(e);
            }
          });
    }

    /**
     * Publishes the new versions of the changed products (step 3), and returns when readers see
     * them. A product needs no invalidation if readers already see its new state. Products that
     * were not announced are invalidated now (step 5).
     *
     * @param products the new states, which must be durable before this call
     * @param timeout how long to wait for a round that another thread runs. A round that this
     *     thread runs has no timeout; it ends at the latest when the leases expire
     * @throws TimeoutException if the round of another thread takes longer than the timeout
     */
    public void publish(Collection<ShortProduct.Versioned> products, Duration timeout)
        throws Exception {
      List<ShortProduct.Versioned> expected = new ArrayList<>(products.size());
      List<ShortProduct.Versioned> others = new ArrayList<>();
      for (ShortProduct.Versioned product : products) {
        if (published.isNewer(product)) {
          (wasAnnounced(product) ? expected : others).add(product);
        }
      }
      if (others.isEmpty()) {
        publishInvalidated(expected, timeout);
        return;
      }
      try (Announcement late = announce(others.stream().map(p -> p.product().name()).toList())) {
        publishInvalidated(expected, timeout);
        late.invalidate();
        late.publishInvalidated(others, timeout);
      }
    }

    private boolean wasAnnounced(ShortProduct.Versioned product) {
      return change.names.contains(product.product().name());
    }

    /** Waits for the invalidation round of this change (step 3) and publishes the products. */
    private void publishInvalidated(List<ShortProduct.Versioned> made, Duration timeout)
        throws Exception {
      if (made.isEmpty()) {
        return;
      }
      try {
        invalidated.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof Exception cause ? cause : e;
      }
      change.publish(made);
    }

    /** Ends the change. If it was not published, its outcome counts as unknown (step 4). */
    @Override
    public void close() {
      change.end();
    }
  }

  /**
   * Announces that these products might change (step 1). Until the change ends, a front end that
   * reads one of these products is told not to cache it. Before the change is published, the caches
   * must be {@linkplain Announcement#invalidate invalidated}.
   */
  public Announcement announce(Collection<String> names) {
    return new Announcement(names);
  }

  /** Publishes products whose change was not announced. */
  public void publish(Collection<ShortProduct.Versioned> products, Duration timeout)
      throws Exception {
    try (Announcement unannounced = announce(List.of())) {
      unannounced.publish(products, timeout);
    }
  }

  /**
   * Publishes these products without an invalidation. Call this only while no lease is valid, so
   * that no cache can show an older state. If a product is already published, the higher version is
   * kept. That is correct, because both versions come from the same Raft log.
   */
  public void publishAtOnce(Collection<ShortProduct.Versioned> products) {
    published.publish(products);
  }

  /**
   * Keeps the catalog's connection to each front end with a cache open; call this every few
   * seconds. When a sale opens, a new connection would queue behind the buyers' connections at the
   * front end. An invalidation would then be delayed for longer than a lease lasts.
   */
  public void keepConnections() {
    sender.keepConnections();
  }

  public ShortProduct.@Nullable Versioned product(String name) {
    return published.product(name);
  }

  /** The answer to a front end that does not have a product in its cache. */
  public ProductReadRequest.Answer read(String name) {
    return published.read(name);
  }

  private List<Boolean> runRound(List<PendingChange> announced) throws InterruptedException {
    List<PendingChange> changes =
        announced.stream().filter(c -> c.stage() != PendingChange.Stage.ENDED).toList();
    if (!changes.isEmpty()) {
      long begun = System.nanoTime();
      sender.run(new InvalidationRound(sessions, changes));
      rounds.record(System.nanoTime() - begun, NANOSECONDS);
    }
    return announced.stream().map(change -> true).toList();
  }

  @Override
  public void close() {
    batches.close();
  }
}
