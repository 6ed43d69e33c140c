package toystore.order;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import toystore.call.SocketNodeCaller;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.db.raft.BuiltinLogEngine;
import toystore.heap.HeapGrowthLimit;
import toystore.node.Node;
import toystore.node.engine.LogEngines;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.node.replica.MissedStateFetcher;
import toystore.node.replica.PeerReader;
import toystore.node.replica.ReachabilityMonitor;
import toystore.node.replica.Replica;
import toystore.node.replica.UpgradeGate;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.order.archive.ArchiveRoutes;
import toystore.order.calloff.CallOffFeature;
import toystore.order.calloff.CallOffService;
import toystore.order.calloff.Payouts;
import toystore.order.calloff.ReplicaCallOffRoutes;
import toystore.order.checkout.BasketClient;
import toystore.order.checkout.CancellationRoutes;
import toystore.order.checkout.CheckoutBook;
import toystore.order.checkout.CheckoutFeature;
import toystore.order.checkout.CheckoutMaintenance;
import toystore.order.checkout.CheckoutService;
import toystore.order.checkout.LeaderCheckoutRoutes;
import toystore.order.checkout.ReplicaCheckoutMetrics;
import toystore.order.feed.FeedGaps;
import toystore.order.feed.OrderFeedRoutes;
import toystore.order.journal.Journal;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLog;
import toystore.order.log.catchup.OrderBackup;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.leader.BatchDecider;
import toystore.order.log.leader.LeaderTasks;
import toystore.order.log.leader.LevelUpgrade;
import toystore.order.log.leader.OrderProposer;
import toystore.order.log.leader.ProofCheck;
import toystore.order.log.leader.TombstonePruning;
import toystore.order.log.recovery.CatchUpReport;
import toystore.order.log.recovery.OrderCatchUp;
import toystore.order.log.recovery.OrderRecovery;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderLogScrub;
import toystore.order.log.table.OrderTables;
import toystore.order.purchase.HoldClient;
import toystore.order.purchase.PurchaseRoutes;
import toystore.order.purchase.PurchaseService;
import toystore.order.queue.QueueFeature;
import toystore.order.queue.QueueMetrics;
import toystore.order.queue.QueueService;
import toystore.order.queue.SharedRows;
import toystore.order.read.OrderHistoryReader;
import toystore.order.read.OrderRoutes;
import toystore.order.read.RestoreRoutes;
import toystore.order.report.RevenuePageRoutes;
import toystore.order.scan.ScanRoutes;
import toystore.order.ticket.RefundRules;
import toystore.order.ticket.ReplicaTicketRoutes;
import toystore.order.ticket.TicketFeature;
import toystore.order.ticket.TicketService;
import toystore.order.token.ClientKeys;
import toystore.order.token.TokenFeature;
import toystore.order.token.TokenRoutes;
import toystore.order.token.TokenService;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.PurchaseRequest;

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
    CheckoutFeature checkouts = new CheckoutFeature(journal, RefundRules.REFUNDS);
    return List.of(
        checkouts,
        new QueueFeature(journal, checkouts),
        new TokenFeature(journal),
        new TicketFeature(journal),
        new CallOffFeature(journal.forLog()));
  }

  private static void assemble(Node node) {
    node.limitHeap(HeapGrowthLimit::startForReplica);
    StoreConfig config = node.config();
    SocketNodeCaller caller = node.onStop("caller", node.newCaller(CONNECT));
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
                new OrderLog(database, flushPolicy, missedOrders, OrderMain::features)
                    .logTo(node.requestLog()),
            new OrderRecovery());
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
    LeaderTasks tasks = node.onStop("leader tasks", new LeaderTasks(replica.log()::leads));
    replica.onLeadership(tasks);
    proposer.afterEachChange(tasks::wake);
    LevelUpgrade upgrade = new LevelUpgrade(log.journal(), proposer, peers, node::config);
    BasketClient baskets = new BasketClient(catalog, holds, log.journal());
    replica.onLeadership(baskets);
    QueueService queues =
        new QueueService(log, proposer, baskets, new SharedRows(SharedRows.from(catalog)), upgrade);
    TicketService tickets = new TicketService(log, proposer, queues::hasDoor);
    tasks.repeat(
        () -> {
          upgrade.tryToRaise(FeatureLevel.NEWEST);
          return !tickets.tryToBegin() || log.journal().level() < FeatureLevel.NEWEST;
        },
        () -> {});

    queues.start(tasks);
    QueueMetrics.bind(node.metrics(), log);
    CheckoutService sales = new CheckoutService(log, proposer, baskets, queues);
    BatchDecider<CheckoutRequest, CheckoutAnswer> asBaskets =
        (batch, deadline) -> {
          upgrade.require(FeatureLevel.POOLS);
          return sales.decide(batch, deadline);
        };
    PurchaseService purchases =
        new PurchaseService(log.lookup(), proposer, holds, asBaskets, node.metrics());
    CheckoutMaintenance maintenance = new CheckoutMaintenance(tasks, log, proposer);
    maintenance.start(baskets);
    ReplicaCheckoutMetrics.bind(node.metrics(), log, maintenance);

    TokenService tokens =
        new TokenService(
            log,
            proposer::changeTokens,
            () -> node.config().nodes(Role.FRONTEND).stream().map(Topology.Node::name).toList(),
            () -> replica.log().status().term(),
            System::nanoTime);
    BatchDecider<PurchaseRequest, PurchaseRequest.Answer> buying =
        (batch, deadline) -> keys.buy(batch, own -> purchases.buy(own, deadline));
    BatchDecider<CheckoutRequest, CheckoutAnswer> selling =
        (batch, deadline) -> keys.sell(batch, own -> sales.decide(own, deadline));

    NodeRoutes routes = new NodeRoutes();
    FeedGaps gaps = node.onStop("feed gaps", new FeedGaps(log.journal()));
    gaps.start();
    JournalReads reads = new JournalReads(replica, timeout);
    CheckoutBook book = log.feature(CheckoutFeature.class).book();
    ProofCheck proofs = new ProofCheck(log.lookup(), proposer, timeout);
    new OrderRoutes(replica, proposer, histories, book::cancelled, timeout).addTo(routes);
    new PurchaseRoutes(replica, buying, proposer).addTo(routes);
    new LeaderCheckoutRoutes(
            replica,
            selling,
            log.feature(QueueFeature.class).room(),
            upgrade,
            proofs,
            reads,
            timeout)
        .addTo(routes);
    new CancellationRoutes(log, upgrade, reads).addTo(routes);
    new ReplicaTicketRoutes(replica, tickets, book::checkout, upgrade, proofs, timeout)
        .addTo(routes);
    CallOffService callOffs =
        new CallOffService(
            log,
            proposer,
            SharedRows.from(catalog)::changes,
            baskets::update,
            log.feature(QueueFeature.class).room()::length);
    new ReplicaCallOffRoutes(
            replica.readGuard(),
            callOffs,
            new Payouts(log, proposer, timeout),
            upgrade,
            proofs,
            reads)
        .addTo(routes);
    new OrderFeedRoutes(replica, gaps, reads, upgrade).addTo(routes);
    new RestoreRoutes(replica, timeout).addTo(routes);
    new ArchiveRoutes(replica, proposer, catalog, upgrade, timeout).addTo(routes);
    new RevenuePageRoutes(replica, upgrade, timeout).addTo(routes);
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
