package toystore.catalog;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import toystore.catalog.state.CatalogState;
import toystore.internal.message.NodeStatus;
import toystore.node.Node;
import toystore.node.SharedProcess;
import toystore.node.cache.CacheSessions;
import toystore.node.cache.ChangePublisher;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.node.requestlog.RequestLog;
import toystore.node.rpc.LeaderClient;
import toystore.productfile.ProductCsv;
import toystore.replica.Replica;
import toystore.runtime.call.SocketNodeCaller;
import toystore.settings.StoreConfig;

/** The components that change the products and show them to readers while this catalog leads. */
record CatalogLeader(
    Replica<CatalogState> replica,
    CatalogOperations operations,
    CatalogOpening opening,
    OrderComparison comparison,
    SaleClock clock,
    CacheSessions sessions,
    ChangePublisher publisher) {

  static CatalogLeader start(
      Node node, Replica<CatalogState> replica, SocketNodeCaller caller, LeaderClient orders)
      throws IOException {
    StoreConfig config = node.config();
    // An invalid product file ends the process here, before it accepts requests.
    List<ProductCsv.Item> firstProducts =
        replica.state().isEmpty() ? readFirstProducts(node) : List.of();
    CacheSessions sessions = new CacheSessions(Ticker.systemTicker(), config.cache().lease());
    ChangePublisher publisher =
        node.onStop(
            "publisher", new ChangePublisher(caller, sessions, config.batch(), node.metrics()));
    CatalogProposer proposer = new CatalogProposer(replica.state(), replica.log());
    StockMetrics stock =
        new StockMetrics(
            replica.state().products(), config.catalog().productMetrics(), node.metrics());
    CatalogOpening opening =
        new CatalogOpening(
            replica.state(), proposer, publisher, sessions, firstProducts, stock::addNewProducts);
    AccountedOrders accounted = new AccountedOrders();
    SaleClock clock =
        new SaleClock(replica.state().products(), proposer, System::currentTimeMillis);
    CatalogOperations operations =
        CatalogOperations.assemble(
            replica.state(), proposer, opening, publisher, accounted, clock, node.metrics());
    OrderComparison comparison =
        new OrderComparison(
            operations, opening, replica.state(), accounted, orders, replica::requireHeal);
    operations.holds().onUnknownHold(comparison::start);
    replica.onLeadership(opening);
    replica.onLeadership(comparison);
    replica.onLeadership(
        new TransferPreparation(
            opening, sessions, replica.state(), proposer, TransferPreparation.ABANDONED_AFTER));
    node.onStop(
        "maintenance",
        new CatalogMaintenance(
            operations,
            opening,
            replica.state(),
            comparison,
            orders,
            stock,
            clock,
            publisher,
            config.catalog(),
            node.metrics()));
    return new CatalogLeader(replica, operations, opening, comparison, clock, sessions, publisher);
  }

  private static List<ProductCsv.Item> readFirstProducts(Node node) throws IOException {
    String file = node.argument("--catalog");
    if (file != null) {
      return ProductCsv.read(Path.of(file), node.config().zoneId());
    }
    if (!node.config().catalog().toys()) {
      return List.of();
    }
    try (InputStream in = CatalogLeader.class.getResourceAsStream("catalog.csv")) {
      if (in == null) {
        throw new IllegalStateException("catalog.csv is missing from the distribution");
      }
      return ProductCsv.read(in, "catalog.csv");
    }
  }

  NodeRoutes routes(StoreConfig config, RequestLog log) {
    ProductViews views = new ProductViews(replica.state().products(), publisher);
    NodeRoutes routes =
        new CatalogRoutes(
                replica, operations, opening, comparison, views, clock, sessions, config, log)
            .routes();
    return new PoolRoutes(replica, operations, opening, clock, config).addTo(routes);
  }

  NodeStatus status() {
    // If a store has only one order replica and one catalog, both on the same host, the catalog
    // halts when it finds that the order log has lost changes. If the catalog also shares its
    // process with other nodes, it reports that it is ready only after it has ruled out such a
    // loss. Otherwise the command that starts the store could report success for a process that
    // halts right afterwards.
    boolean mayHalt =
        !comparison.hasRuledOutLoss() && SharedProcess.isActive() && replica.haltsAtLoss();
    boolean ready = opening.isReady() && !mayHalt;
    NodeStatus status = replica.status(ready, "catalog", "catalog", null, null, null);
    return status.withDetails(status.details().withRestock(operations.restocker().lastRestock()));
  }

  void showMetrics(MeterRegistry metrics) {
    CatalogState state = replica.state();
    replica.showMetrics(state::pendingRows);
    Meters.gauge(
        metrics,
        "toystore.holds.open",
        "Holds that are neither settled nor released.",
        state.holds()::openCount);
    Meters.gauge(
        metrics,
        "toystore.cache.sessions",
        "Front ends that have a cache session.",
        sessions::size);
  }
}
