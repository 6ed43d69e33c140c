package toystore.catalog;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import toystore.catalog.pool.QueueLengths;
import toystore.catalog.product.ProductRow;
import toystore.catalog.product.RowFilter;
import toystore.catalog.state.CatalogState;
import toystore.catalog.times.NextOpening;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.http.Data;
import toystore.internal.http.InputLimits;
import toystore.internal.http.SetupRisk;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Stock;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.protocol.api.Pool;
import toystore.replica.LeaderReadCheck;
import toystore.replica.Replica;
import toystore.settings.StoreConfig;

/** The endpoints at which the catalog leader shows pools, to clients and to the order leader. */
final class PoolRoutes {
  /**
   * How long a read of pools waits for the lengths of their queues. Only the order leader knows
   * these lengths, so a new catalog leader must wait for its first report. While any checkout waits
   * in a queue, the order leader sends reports at shorter intervals than this.
   */
  private static final Duration LENGTHS_PATIENCE = Duration.ofSeconds(1);

  private static final int MAX_RISKS = 100;

  private final Replica<CatalogState> replica;
  private final PoolChangeReader pools;
  private final CatalogOpening opening;
  private final SaleClock clock;
  private final Duration timeout;
  private final ZoneId zone;
  private final NextOpening nextOpening;
  private final LeaderReadCheck readCheck;
  private final QueueLengths lengths = new QueueLengths(LENGTHS_PATIENCE);

  PoolRoutes(
      Replica<CatalogState> replica,
      CatalogOperations operations,
      CatalogOpening opening,
      SaleClock clock,
      StoreConfig config) {
    this.replica = replica;
    this.pools = operations.pools();
    this.opening = opening;
    this.clock = clock;
    this.timeout = config.http().requestDeadline();
    this.zone = config.zoneId();
    this.nextOpening =
        new NextOpening(
            replica.state().products()::nextOpening,
            () -> replica.log().status().appliedIndex(),
            config.catalog().rehearseBefore());
    this.readCheck = replica.readGuard().leaderReads(opening::awaitOpen, timeout);
    replica.onLeadership(lengths);
  }

  NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(CatalogCalls.POOL_CHANGES, this::changes)
        .serve(CatalogCalls.NEXT_OPENING, _ -> nextOpening.idleMs(clock.nowMs()))
        .serve(CatalogCalls.NEXT_OPENING_AT_ANY_LOAD, _ -> nextOpening.untilMs(clock.nowMs()))
        .serve(CatalogCalls.POOL, this::pool)
        .serve(CatalogCalls.POOLS, this::pools)
        .serve(CatalogCalls.SETUP_RISKS, _ -> risks())
        // Only front ends of release 2.0.0 use this path.
        .serve(CatalogCalls.POOLS.at("/filtered/pools"), this::pools);
  }

  private PoolChanges.Page changes(PoolChanges.Since since) throws Exception {
    List<PoolChanges.Length> told = since.lengths();
    if (told != null) {
      lengths.update(told);
    }
    opening.awaitOpen(timeout);
    return pools.poolChanges(since);
  }

  private Encoded<Data<Pool>> pool(CatalogCalls.Name pool, CallContext call) throws Exception {
    String name = InputLimits.checkName(pool.name());
    call.await(_ -> awaitCurrent(), timeout);
    return Encoded.data(
        lengths.views(List.of(replica.state().products().pool(name, false))).getFirst());
  }

  private Encoded<Data<List<Pool>>> pools(CatalogCalls.Listing listing) throws Exception {
    String after = listing.after();
    awaitCurrent();
    ProductRow last = after == null ? null : replica.state().products().pool(after, true);
    RowFilter.Rows all = replica.state().products()::poolsAfter;
    return Encoded.data(
        lengths.views(RowFilter.of(listing, all, zone).pools(all, last, listing.limit())));
  }

  private Encoded<Data<List<SetupRisk>>> risks() throws Exception {
    readCheck.await();
    List<Stock> rows =
        replica.state().products().all().stream()
            .filter(ProductRow::shared)
            .map(ProductRow::stock)
            .toList();
    SetupRisks risks = SetupRisks.among(rows);
    return Encoded.data(
        rows.stream()
            .flatMap(row -> risks.of(row.name()).stream())
            .limit(MAX_RISKS)
            .map(risk -> new SetupRisk(risk.name(), risk.message()))
            .toList());
  }

  private void awaitCurrent() throws Exception {
    readCheck.await();
    clock.advance();
  }
}
