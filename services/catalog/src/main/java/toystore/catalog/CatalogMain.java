package toystore.catalog;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import toystore.cache.CacheSessions;
import toystore.cache.ChangePublisher;
import toystore.call.SocketNodeCaller;
import toystore.catalog.recovery.CatalogBackup;
import toystore.catalog.recovery.CatalogCatchUp;
import toystore.catalog.recovery.CatalogRecovery;
import toystore.catalog.state.CatalogState;
import toystore.catalog.state.CatalogTables;
import toystore.catalog.state.OtherCatalogs;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.db.raft.BuiltinLogEngine;
import toystore.heap.HeapGrowthLimit;
import toystore.node.Node;
import toystore.node.SharedProcess;
import toystore.node.engine.LogEngines;
import toystore.node.metrics.Meters;
import toystore.node.replica.PeerReader;
import toystore.node.replica.ReachabilityMonitor;
import toystore.node.replica.Replica;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.productfile.ProductCsv;
import toystore.protocol.message.NodeStatus;

/** The process of a catalog: {@code --node catalog --data DIR [--catalog FILE]}. */
public final class CatalogMain {
  private static final Duration CONNECT = Duration.ofMillis(500);

  private CatalogMain() {}

  public static void main(String[] args) {
    Node.run(args, Role.CATALOG, CatalogMain::assemble);
  }

  private static void assemble(Node node) throws IOException {
    node.limitHeap(HeapGrowthLimit::startForReplica);
    StoreConfig config = node.config();
    SocketNodeCaller caller = node.onStop("caller", node.newCaller(CONNECT));
    Path backup = node.backup();
    OtherCatalogs missedState =
        backup == null
            ? new CatalogCatchUp(new PeerReader(caller, node::config))
            : new CatalogBackup(backup);
    Replica<CatalogState> replica =
        Replica.open(
            node,
            new LogEngines(new BuiltinLogEngine()),
            "catalog",
            CatalogTables.MIGRATIONS,
            (database, flushPolicy) -> new CatalogState(database, flushPolicy, missedState),
            new CatalogRecovery());
    replica.state().logTo(node.requestLog(), replica.logEnd());
    // An invalid file ends the process here, before it accepts requests.
    List<ProductCsv.Item> firstProducts =
        replica.state().isEmpty() ? readFirstProducts(node) : List.of();
    CacheSessions sessions = new CacheSessions(Ticker.systemTicker(), config.cache().lease());
    ChangePublisher publisher =
        node.onStop(
            "publisher", new ChangePublisher(caller, sessions, config.batch(), node.metrics()));
    CatalogProposer proposer = new CatalogProposer(replica.state(), replica.log());
    StockMetrics stock =
        new StockMetrics(replica.state(), config.catalog().productMetrics(), node.metrics());
    CatalogOpening opening =
        new CatalogOpening(
            replica.state(), proposer, publisher, sessions, firstProducts, stock::addNewProducts);
    AccountedOrders accounted = new AccountedOrders();
    SaleClock clock = new SaleClock(replica.state(), proposer, System::currentTimeMillis);
    CatalogService service =
        new CatalogService(
            replica.state(), proposer, opening, publisher, accounted, clock, node.metrics());
    LeaderClient orders = LeaderClient.of(caller, node::config, Role.ORDER, LeaderObserver.NONE);
    OrderComparison comparison =
        new OrderComparison(
            service, opening, replica.state(), accounted, orders, replica::requireHeal);
    service.onUnknownHold(comparison::start);
    PoolRoutes pools = new PoolRoutes(replica, service, opening, clock, config);
    replica.onLeadership(opening);
    replica.onLeadership(comparison);
    replica.onLeadership(new TransferPreparation(opening, sessions, replica.state(), proposer));
    node.onStop(
        "maintenance",
        new CatalogMaintenance(
            service,
            opening,
            proposer,
            replica.state(),
            comparison,
            orders,
            stock,
            clock,
            publisher,
            config.catalog(),
            node.metrics()));
    node.onStop(
        "reachability",
        ReachabilityMonitor.start(node, replica, caller, "the order replicas", orders));
    bindMetrics(node.metrics(), replica, sessions);
    replica.onceCaughtUp(() -> {});
    ProductViews views = new ProductViews(replica.state(), publisher);
    node.serve(
        replica.withMemberRoutes(
            pools.addTo(
                new CatalogRoutes(
                        replica, service, opening, comparison, views, clock, sessions, config)
                    .routes())),
        () -> {
          // A start must not report success for a process that halts a moment later.
          boolean mayHalt =
              !comparison.hasRuledOutLoss() && SharedProcess.isActive() && replica.haltsAtLoss();
          boolean ready = opening.isReady() && !mayHalt;
          NodeStatus status = replica.status(ready, "catalog", "catalog", null, null, null);
          return status.withDetails(status.details().withRestock(service.lastRestock()));
        });
  }

  private static List<ProductCsv.Item> readFirstProducts(Node node) throws IOException {
    String file = node.argument("--catalog");
    if (file != null) {
      return ProductCsv.read(Path.of(file));
    }
    try (InputStream in = CatalogMain.class.getResourceAsStream("catalog.csv")) {
      if (in == null) {
        throw new IllegalStateException("catalog.csv is missing from the distribution");
      }
      return ProductCsv.read(in, "catalog.csv");
    }
  }

  private static void bindMetrics(
      MeterRegistry metrics, Replica<CatalogState> replica, CacheSessions sessions) {
    CatalogState state = replica.state();
    replica.showMetrics(state::pendingRows);
    Meters.gauge(
        metrics,
        "toystore.holds.open",
        "Holds that are neither settled nor released.",
        state::openHolds);
    Meters.gauge(
        metrics,
        "toystore.cache.sessions",
        "Front ends that have a cache session.",
        sessions::size);
  }
}
