package toystore.order;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import toystore.client.http.SocketNodeCaller;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.db.raft.BuiltinLogEngine;
import toystore.node.Node;
import toystore.node.engine.LogEngines;
import toystore.node.http.NodeRoutes;
import toystore.node.limit.HeapGrowthLimit;
import toystore.node.metrics.Meters;
import toystore.node.replica.MissedStateFetcher;
import toystore.node.replica.PeerReader;
import toystore.node.replica.ReachabilityMonitor;
import toystore.node.replica.Replica;
import toystore.node.replica.UpgradeGate;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.order.archive.ArchiveRoutes;
import toystore.order.checkout.BasketClient;
import toystore.order.checkout.CheckoutFeature;
import toystore.order.checkout.SaleBook;
import toystore.order.checkout.SaleMaintenance;
import toystore.order.checkout.SaleMetrics;
import toystore.order.checkout.SaleRoutes;
import toystore.order.checkout.SaleService;
import toystore.order.feed.FeedGaps;
import toystore.order.feed.OrderFeedRoutes;
import toystore.order.journal.Journal;
import toystore.order.log.BatchDecider;
import toystore.order.log.CatchUpReport;
import toystore.order.log.JournalReads;
import toystore.order.log.LeaderTasks;
import toystore.order.log.LevelUpgrade;
import toystore.order.log.LogPrefix;
import toystore.order.log.OrderBackup;
import toystore.order.log.OrderCatchUp;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderHistoryReader;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogScrub;
import toystore.order.log.OrderPage;
import toystore.order.log.OrderProposer;
import toystore.order.log.OrderRecovery;
import toystore.order.log.OrderRoutes;
import toystore.order.log.OrderTables;
import toystore.order.log.TombstonePruning;
import toystore.order.purchase.HoldClient;
import toystore.order.purchase.PurchaseRoutes;
import toystore.order.purchase.PurchaseService;
import toystore.order.queue.QueueFeature;
import toystore.order.queue.QueueMetrics;
import toystore.order.queue.QueueService;
import toystore.order.queue.SharedRows;
import toystore.order.report.SalesPageRoutes;
import toystore.order.scan.ScanRoutes;
import toystore.order.token.ClientKeys;
import toystore.order.token.TokenFeature;
import toystore.order.token.TokenRoutes;
import toystore.order.token.TokenService;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.PurchaseRequest;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleRequest;

/** The process of an order replica: {@code --node order-3 --data DIR}. */
public final class OrderMain {
  private static final Duration CONNECT = Duration.ofMillis(500);

  /** Delays the scrub, so that it does not slow down a node that has just started. */
  private static final Duration SCRUB_DELAY = Duration.ofMinutes(1);

  private OrderMain() {}

  public static void main(String[] args) {
    Node.run(args, Role.ORDER, OrderMain::assemble);
  }

  /** The features that have entries in the journal, in the order in which they see a command. */
  public static List<OrderFeature> features(Journal journal) {
    CheckoutFeature checkouts = new CheckoutFeature(journal);
    return List.of(checkouts, new QueueFeature(journal, checkouts), new TokenFeature(journal));
  }

  private static void assemble(Node node) {
    node.limitHeap(HeapGrowthLimit::startForReplica);
    StoreConfig config = node.config();
    SocketNodeCaller caller = node.onStop("caller", new SocketNodeCaller(CONNECT));
    PeerReader peers = new PeerReader(caller, node::config);
    Path backup = node.backup();
    MissedStateFetcher.Source<OrderPage.Key, OrderPage> missedOrders =
        backup == null ? new OrderCatchUp(peers) : new OrderBackup(backup);
    Replica<OrderLog> replica =
        Replica.open(
            node,
            new LogEngines(new BuiltinLogEngine()),
            "orders",
            OrderTables.MIGRATIONS,
            (database, flushPolicy) ->
                new OrderLog(database, flushPolicy, missedOrders, OrderMain::features),
            OrderRecovery::reconcile);
    OrderLog log = replica.state();
    replica.onLeadership(log.leaderObserver());
    replica.onLeadership(log);
    OrderHistoryReader histories =
        new OrderHistoryReader(node.name(), log, replica.logEnd(), System.currentTimeMillis());
    LeaderClient catalog = LeaderClient.of(caller, node::config, Role.CATALOG, LeaderObserver.NONE);
    HoldClient holds =
        node.onStop(
            "hold client",
            new HoldClient(catalog, config.http().requestDeadline(), config.batch()));
    OrderProposer proposer = new OrderProposer(log, replica.log(), node.metrics());

    node.onStop(
        "pruning",
        new TombstonePruning(replica.log(), log, proposer, config.catalog().retention()));
    node.onStop(
        "reachability", ReachabilityMonitor.start(node, replica, caller, "the catalog", catalog));
    AtomicReference<String> catchUpReport = new AtomicReference<>();
    replica.onceCaughtUp(
        new CatchUpReport(log, replica.logEnd(), replica::otherLeader, catchUpReport::set));
    node.onStop(
        "scrub",
        new OrderLogScrub(
            log.verification(),
            () -> log.head().orders() + log.journal().count(),
            config.storage().scrubRowsPerSecond(),
            SCRUB_DELAY,
            replica::damaged));
    bindMetrics(node.metrics(), replica);
    Duration timeout = config.http().requestDeadline();
    ClientKeys keys = new ClientKeys(log, config.security().encrypted());
    LeaderTasks tasks = node.onStop("leader tasks", new LeaderTasks(replica.log()));
    LevelUpgrade upgrade = new LevelUpgrade(log.journal(), proposer, peers, node::config);
    tasks.repeat(() -> upgrade.tryToRaise(FeatureLevel.NEWEST), () -> {});

    BasketClient baskets = new BasketClient(catalog, holds, log.journal());
    replica.onLeadership(baskets);
    QueueService queues =
        new QueueService(log, proposer, baskets, new SharedRows(SharedRows.from(catalog)), upgrade);
    queues.start(tasks);
    QueueMetrics.bind(node.metrics(), log);
    SaleService sales = new SaleService(log, proposer, baskets, queues);
    BatchDecider<SaleRequest, SaleAnswer> asBaskets =
        (batch, deadline) -> {
          upgrade.require(FeatureLevel.POOLS);
          return sales.decide(batch, deadline);
        };
    PurchaseService purchases =
        new PurchaseService(log.lookup(), proposer, holds, asBaskets, node.metrics());
    SaleMaintenance maintenance = new SaleMaintenance(tasks, log, proposer);
    maintenance.start(baskets);
    SaleMetrics.bind(node.metrics(), log, maintenance);

    TokenService tokens =
        new TokenService(
            log,
            proposer::changeTokens,
            () -> node.config().nodes(Role.FRONTEND).stream().map(Topology.Node::name).toList(),
            () -> replica.log().status().term(),
            System::nanoTime);
    BatchDecider<PurchaseRequest, PurchaseRequest.Answer> buying =
        (batch, deadline) -> keys.buy(batch, own -> purchases.buy(own, deadline));
    BatchDecider<SaleRequest, SaleAnswer> selling =
        (batch, deadline) -> keys.sell(batch, own -> sales.decide(own, deadline));

    NodeRoutes routes = new NodeRoutes();
    FeedGaps gaps = node.onStop("feed gaps", new FeedGaps(log.journal()));
    gaps.start();
    JournalReads reads = new JournalReads(replica, timeout);
    SaleBook book = log.feature(CheckoutFeature.class).book();
    new OrderRoutes(replica, proposer, histories, book::cancelled, timeout).addTo(routes);
    new PurchaseRoutes(replica, buying, proposer).addTo(routes);
    new SaleRoutes(
            replica, selling, log.feature(QueueFeature.class).room(), upgrade, reads, timeout)
        .addTo(routes);
    new OrderFeedRoutes(replica, gaps, reads, upgrade, timeout).addTo(routes);
    new ArchiveRoutes(replica, proposer, catalog, upgrade, timeout).addTo(routes);
    new SalesPageRoutes(replica, timeout).addTo(routes);
    new TokenRoutes(replica.readGuard(), tokens).addTo(routes);
    new ScanRoutes(replica, book::cancelled, timeout).addTo(routes);
    reads.addTo(routes);
    node.serve(
        replica.withMemberRoutes(UpgradeGate.tellLevel(routes)),
        () -> {
          // Read first, so that "ready" never comes with orders or a report from before that.
          boolean caughtUp = replica.caughtUp();
          LogPrefix head = log.head();
          return replica.status(
              caughtUp, "leader", "follower", head.orders(), head.hash(), catchUpReport.get());
        });
  }

  private static void bindMetrics(MeterRegistry metrics, Replica<OrderLog> replica) {
    OrderLog log = replica.state();
    replica.showMetrics(log::pendingRows);
    Meters.gauge(metrics, "toystore.orders", "Orders in this replica.", () -> log.head().orders());
  }
}
