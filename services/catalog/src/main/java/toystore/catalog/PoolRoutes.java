package toystore.catalog;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import toystore.catalog.pool.QueueLengths;
import toystore.catalog.product.ProductRow;
import toystore.catalog.product.RowFilter;
import toystore.catalog.state.CatalogState;
import toystore.catalog.times.NextOpening;
import toystore.db.log.tls.PeerRole;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.message.CheckoutPaths;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.RehearsalCue;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.replica.LeaderReadCheck;
import toystore.replica.ReadGuard;
import toystore.replica.Replica;
import toystore.settings.StoreConfig;

/** The endpoints at which the catalog leader shows pools, to clients and to the order leader. */
final class PoolRoutes {
  /** While anybody waits, the order leader tells the lengths more often than this. */
  private static final Duration LENGTHS_PATIENCE = Duration.ofSeconds(1);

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
    ReadGuard guard = replica.readGuard();
    return routes
        .message(
            CheckoutPaths.POOL_CHANGES,
            PoolChanges.Since.class,
            Set.of(PeerRole.ORDER),
            guard.leaderOnly(this::changes))
        .get(RehearsalCue.NEXT_OPENING, guard.leaderOnly(this::nextOpening))
        .get(ApiPaths.POOLS + "/{name}", guard.leaderOnly(this::pool))
        .get(CheckoutPaths.FILTERED + ApiPaths.POOLS, guard.leaderOnly(this::pools))
        .get(ApiPaths.POOLS, guard.leaderOnly(this::pools));
  }

  private PoolChanges.Page changes(PoolChanges.Since since) throws Exception {
    List<PoolChanges.Length> told = since.lengths();
    if (told != null) {
      lengths.tell(told);
    }
    opening.awaitOpen(timeout);
    return pools.poolChanges(since);
  }

  private void nextOpening(ServerRequest request, ServerResponse response) {
    boolean atAnyLoad = "any".equals(RequestParameters.text(request, "load"));
    long nowMs = clock.nowMs();
    ApiResponses.sendJson(
        request, response, atAnyLoad ? nextOpening.untilMs(nowMs) : nextOpening.idleMs(nowMs));
  }

  private void pool(ServerRequest request, ServerResponse response) throws Exception {
    String name = InputLimits.checkName(request.path().pathParameters().get("name"));
    awaitCurrent();
    ApiResponses.sendData(
        request,
        response,
        lengths.views(List.of(replica.state().products().pool(name, false))).getFirst());
  }

  private void pools(ServerRequest request, ServerResponse response) throws Exception {
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE, ApiPaths.PRODUCT_PAGE);
    String after = RequestParameters.afterName(request);
    awaitCurrent();
    ProductRow last = after == null ? null : replica.state().products().pool(after, true);
    RowFilter.Rows all = replica.state().products()::poolsAfter;
    List<ProductRow> pools = RowFilter.of(request, all, zone).pools(all, last, limit);
    ApiResponses.sendData(request, response, lengths.views(pools));
  }

  private void awaitCurrent() throws Exception {
    readCheck.await();
    clock.advance();
  }
}
