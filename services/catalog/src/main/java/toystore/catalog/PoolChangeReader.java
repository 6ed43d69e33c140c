package toystore.catalog;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogState;
import toystore.db.log.NotLeaderException;
import toystore.internal.message.PoolChanges;

/**
 * Answers the calls with which the order leader updates its copy of the pools and of the products
 * that have ever used a pool. Thread-safe.
 */
final class PoolChangeReader {
  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogOpening opening;
  private final CatalogCommits commits;
  private final HoldService holds;
  private final AccountedOrders accounted;
  private final SaleClock clock;

  PoolChangeReader(
      CatalogState state,
      CatalogProposer proposer,
      CatalogOpening opening,
      CatalogCommits commits,
      HoldService holds,
      AccountedOrders accounted,
      SaleClock clock) {
    this.state = state;
    this.proposer = proposer;
    this.opening = opening;
    this.commits = commits;
    this.holds = holds;
    this.accounted = accounted;
    this.clock = clock;
  }

  /**
   * Returns the next page of the pools and products that have changed since the order leader's last
   * call. Before it returns, this method makes the returned states visible to all readers. So no
   * front end can show an older state than the one that the order leader receives.
   */
  PoolChanges.Page poolChanges(PoolChanges.Since since) throws Exception {
    CompletableFuture<Void> leadership = commits.openLeadership();
    if (since.contended()) {
      holds.doubtOldHolds();
    }
    if (since.current()) {
      accounted.awaitCompared(CatalogProposer.TIMEOUT);
      proposer.confirmLeadership();
      clock.advance();
    }
    PoolChanges.Page page = state.products().poolChanges(since, UUID::randomUUID);
    if (!opening.isCurrent(leadership)) {
      throw new NotLeaderException(proposer.leader());
    }
    List<ProductRow> described =
        Stream.concat(page.rows().stream(), page.asked().stream())
            .map(row -> state.products().get(row.name()))
            .flatMap(Stream::ofNullable)
            .toList();
    commits.publish(described);
    return page;
  }
}
