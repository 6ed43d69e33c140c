package toystore.order;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.token.EndedTokens;
import toystore.node.Node;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.BatchDecider;
import toystore.order.log.leader.FirstComparison;
import toystore.order.log.leader.FollowerReport;
import toystore.order.log.leader.LeaderTasks;
import toystore.order.log.leader.LevelUpgrade;
import toystore.order.log.leader.OrderProposer;
import toystore.order.log.leader.TombstonePruning;
import toystore.order.purchase.HoldClient;
import toystore.order.purchase.PurchaseService;
import toystore.order.token.ClientKeys;
import toystore.order.token.TokenService;
import toystore.replica.PeerReader;
import toystore.replica.ReachabilityMonitor;
import toystore.replica.Replica;
import toystore.runtime.call.SocketNodeCaller;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * The components that purchases, access tokens and the sales add-on use while this replica is the
 * leader of the order replicas.
 */
public record OrderLeader(
    Replica<OrderLog> replica,
    LeaderClient catalog,
    HoldClient holds,
    OrderProposer proposer,
    LeaderTasks tasks,
    LevelUpgrade upgrade,
    ClientKeys keys,
    FirstComparison comparison) {

  static OrderLeader start(Node node, Replica<OrderLog> replica, SocketNodeCaller caller) {
    StoreConfig config = node.config();
    OrderLog log = replica.state();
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
    PeerReader peers = new PeerReader(caller, node::config);
    LevelUpgrade upgrade = new LevelUpgrade(log.journal(), proposer, peers, node::config);
    replica.readGuard().prepareLeaderBy(upgrade::raiseToBase);
    LeaderTasks tasks =
        node.onStop("leader tasks", new LeaderTasks(replica.log()::leads, upgrade::raiseToBase));
    replica.onLeadership(tasks);
    proposer.afterEachChange(tasks::wake);
    reportFollowers(replica, tasks, config.raft().electionTimeoutMax());
    tasks.repeat(upgrade::tryToRaise, () -> {});
    ClientKeys keys = new ClientKeys(log, config.security().encrypted());
    Path data = requireNonNull(node.directory().toAbsolutePath().getParent());
    FirstComparison comparison = new FirstComparison(data, node.name(), log);
    replica.onLeadership(comparison);
    return new OrderLeader(replica, catalog, holds, proposer, tasks, upgrade, keys, comparison);
  }

  private static void reportFollowers(
      Replica<OrderLog> replica, LeaderTasks tasks, Duration silence) {
    OrderLog log = replica.state();
    FollowerReport report =
        new FollowerReport(
            silence,
            () -> log.head().orders(),
            number ->
                Optional.ofNullable(log.lookup().byNumber(number))
                    .map(LoggedOrder::logIndex)
                    .orElse(-1L),
            line -> System.getLogger(FollowerReport.class.getName()).log(Level.INFO, line));
    tasks.repeat(
        () -> report.check(replica.log().status(), replica.log().contact()), report::reset);
  }

  PurchaseService purchases(
      BatchDecider<CheckoutRequest, CheckoutAnswer> baskets, MeterRegistry metrics) {
    return new PurchaseService(replica.state().lookup(), proposer, holds, baskets, metrics);
  }

  TokenService tokens(Node node) throws IOException {
    return new TokenService(
        replica.state(),
        EndedTokens.read(node.directory().resolveSibling(EndedTokens.FILE)),
        proposer::changeTokens,
        () -> node.config().nodes(Role.FRONTEND).stream().map(Topology.Node::name).toList(),
        () -> replica.log().status().term(),
        System::nanoTime);
  }
}
