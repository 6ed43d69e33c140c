package toystore.catalog;

import com.github.benmanes.caffeine.cache.Ticker;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.db.log.IndeterminateException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.internal.http.ShortProduct;
import toystore.node.cache.ChangePublisher;

/**
 * Commits the commands that change products, and publishes the changed products before clients get
 * the answers. To <em>publish</em> a product is to let readers see its new state, once no front
 * end's cache can show the old state (docs/internals/design/cache.md). Thread-safe.
 */
final class CatalogCommits {
  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogOpening opening;
  private final ChangePublisher publisher;
  private final ConfirmedLeadership confirmed = new ConfirmedLeadership(Ticker.systemTicker());

  /** Whether a command may have been applied although its changes are not published yet. */
  private volatile boolean unpublished;

  CatalogCommits(
      CatalogState state,
      CatalogProposer proposer,
      CatalogOpening opening,
      ChangePublisher publisher) {
    this.state = state;
    this.proposer = proposer;
    this.opening = opening;
    this.publisher = publisher;
  }

  ConfirmedLeadership confirmed() {
    return confirmed;
  }

  /**
   * Proposes a command, waits until it is applied, and publishes the products that it has changed.
   * The caller <em>announces</em> the products that the command will probably change. The front
   * ends drop these products from their caches in parallel with the commit, so that a client does
   * not wait for the two steps one after the other.
   *
   * <p>If the outcome of the command is unknown, this method publishes nothing, and front ends may
   * again cache the old state of the announced products. This is safe even if the command is
   * applied later, because no client has seen its effect yet. Before a later answer reveals the
   * effect, the catalog publishes the products concerned ({@link CatalogCommand.Result#visible}).
   *
   * <p>This method fails unless the catalog has waited out the cache leases of earlier leaders
   * ({@link CatalogOpening}), and then leads without interruption until the command is applied. If
   * another catalog led in between, it may have granted leases that this catalog does not know
   * about.
   *
   * @param announced the names of the products that the command will probably change
   */
  CatalogCommand.Result commit(CatalogCommand command, Set<String> announced) throws Exception {
    return confirmed.confirmBy(() -> commitAndPublish(command, announced));
  }

  private CatalogCommand.Result commitAndPublish(CatalogCommand command, Set<String> announced)
      throws Exception {
    CompletableFuture<Void> leadership = openLeadership();
    List<String> cacheable = announced.stream().filter(name -> !isUncached(name)).toList();
    try (ChangePublisher.Announcement change = publisher.announce(cacheable)) {
      CompletableFuture<ReplicatedLog.Applied> applied = proposer.submit(command);
      try {
        if (!applied.isCompletedExceptionally()) {
          change.invalidate();
        }
        CatalogCommand.Result result =
            (CatalogCommand.Result) CatalogProposer.await(applied).result();
        if (!opening.isCurrent(leadership)) {
          throw new IndeterminateException(
              "the leader has changed since the request arrived", null);
        }
        change.publish(ProductViews.toPublish(result.visible().values()), CatalogProposer.TIMEOUT);
        return result;
      } catch (Exception e) {
        // The command might still be applied. Its changes are then not published yet.
        applied.whenComplete((done, failure) -> unpublished = true);
        throw e;
      }
    }
  }

  /**
   * Refuses requests for holds without writing to the Raft log. A refusal changes nothing, so it is
   * handled like a linearizable read: this method confirms the leadership, and publishes the
   * products that the refusals describe.
   *
   * @param refusals returns the refusals, or null if at least one hold would be granted
   * @return the refusals, or null if at least one hold would be granted or the leadership has
   *     changed
   */
  CatalogCommand.@Nullable Result refuse(Supplier<CatalogCommand.@Nullable Result> refusals)
      throws Exception {
    return confirmed.confirmBy(() -> {
      CompletableFuture<Void> leadership = openLeadership();
      proposer.confirmLeadership();
      CatalogCommand.Result result = refusals.get();
      if (result == null || !opening.isCurrent(leadership)) {
        return null;
      }
      publish(result.visible().values());
      return result;
    });
  }

  CompletableFuture<Void> openLeadership() throws NotLeaderException {
    CompletableFuture<Void> leadership = opening.currentLeadership();
    if (!CatalogOpening.isOpen(leadership)) {
      throw new NotLeaderException(proposer.leader());
    }
    return leadership;
  }

  /** Waits until no cache can show an older state of these products. */
  void publish(Collection<ProductRow> rows) throws Exception {
    publisher.publish(ProductViews.toPublish(rows), CatalogProposer.TIMEOUT);
  }

  /**
   * Publishes all products if a command may have been applied after its proposer had stopped
   * waiting for it. The changes of such a command are not published yet.
   *
   * <p>Only {@link JournalMoveApplier#publishMissed} may call this method, and it holds a lock
   * during the call. Without that lock, a second caller could return while the first caller is
   * still publishing.
   */
  void publishLate() throws Exception {
    if (unpublished) {
      unpublished = false;
      try {
        publish(state.products().all());
      } catch (Exception e) {
        unpublished = true;
        throw e;
      }
    }
  }

  boolean isUncached(String name) {
    return ProductViews.isUncached(publisher.product(name));
  }

  /** Whether the published state of the product has at least this quantity. */
  boolean isPublished(String name, int quantity) {
    ShortProduct.Versioned published = publisher.product(name);
    return published != null && published.product().quantity() >= quantity;
  }
}
