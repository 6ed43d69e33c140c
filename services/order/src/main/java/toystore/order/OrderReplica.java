package toystore.order;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.journal.WentBack;
import toystore.node.Node;
import toystore.node.metrics.Meters;
import toystore.order.journal.Journal;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLog;
import toystore.order.log.catchup.OrderBackup;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.recovery.CatchUpReport;
import toystore.order.log.recovery.OrderCatchUp;
import toystore.order.log.recovery.OrderRecovery;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderLogScrub;
import toystore.order.log.table.OrderTables;
import toystore.order.read.OrderHistoryReader;
import toystore.order.token.TokenFeature;
import toystore.replica.MissedStateFetcher;
import toystore.replica.PeerReader;
import toystore.replica.Replica;
import toystore.replica.engine.LogEngines;
import toystore.runtime.call.SocketNodeCaller;

/**
 * The components that every order replica runs, whether it is the leader or a follower: the
 * replicated orders, the background checks of their rows, and the status report.
 */
record OrderReplica(
    Replica<OrderLog> replica,
    OrderHistoryReader histories,
    AtomicReference<String> catchUpReport) {
  /**
   * The delay before the scrub begins. The scrub checks all stored rows for damage in the
   * background, and would otherwise slow down a node that has just started.
   */
  private static final Duration SCRUB_DELAY = Duration.ofMinutes(1);

  /**
   * Opens the replica's files, and joins the group. The replica fetches missed orders from another
   * replica, or from a backup if the node was started to restore that backup.
   */
  static OrderReplica open(
      Node node, LogEngines engines, SocketNodeCaller caller, OrderAddOn sales) {
    Path backup = node.backup();
    MissedStateFetcher.Source<OrderPage.Key, OrderPage> missedOrders =
        backup == null
            ? new OrderCatchUp(new PeerReader(caller, node::config))
            : new OrderBackup(backup);
    Function<Journal, List<OrderFeature>> features =
        journal ->
            Stream.concat(Stream.of(new TokenFeature(journal)), sales.features(journal).stream())
                .toList();
    Replica<OrderLog> replica =
        Replica.open(
            node,
            engines,
            "orders",
            OrderTables.MIGRATIONS,
            (database, flushPolicy) ->
                new OrderLog(database, flushPolicy, missedOrders, features)
                    .logTo(node.requestLog()),
            new OrderRecovery());
    OrderLog log = replica.state();
    replica.onLeadership(log.leaderObserver());
    replica.onLeadership(log);
    return new OrderReplica(
        replica,
        new OrderHistoryReader(node.name(), log, replica.logEnd(), System.currentTimeMillis()),
        new AtomicReference<>());
  }

  /**
   * Starts the replica's background work: the report of the orders that it missed while it was
   * down, the scrub, and the building of any missing parts of the search indexes over the orders
   * and the journal. Also registers the metrics.
   */
  void startChecks(Node node) {
    OrderLog log = replica.state();
    replica.onceCaughtUp(
        new CatchUpReport(log, replica.logEnd(), replica::otherLeader, catchUpReport::set));
    node.onStop(
        "scrub",
        new OrderLogScrub(
            log.verification(),
            () -> log.head().orders() + log.journal().count(),
            node.config().storage().scrubRowsPerSecond(),
            SCRUB_DELAY,
            replica::damaged));
    node.onStop("index", log.index().fillInBackground());
    replica.showMetrics(log::pendingRows);
    Meters.gauge(
        node.metrics(), "toystore.orders", "Orders in this replica.", () -> log.head().orders());
  }

  NodeStatus status() {
    // Read this flag first. Otherwise a status could say "ready" but contain an order count or a
    // catch-up report from before the replica had caught up.
    boolean caughtUp = replica.caughtUp();
    LogPrefix head = replica.state().head();
    NodeStatus status =
        replica.status(
            caughtUp, "leader", "follower", head.orders(), head.hash(), catchUpReport.get());
    return replica.state().journal().stopsSales()
        ? status.withDetails(status.details().withSalesStopped(WentBack.WHY))
        : status;
  }
}
