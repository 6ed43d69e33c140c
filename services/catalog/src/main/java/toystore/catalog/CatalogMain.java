package toystore.catalog;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import toystore.catalog.recovery.CatalogBackup;
import toystore.catalog.recovery.CatalogCatchUp;
import toystore.catalog.recovery.CatalogRecovery;
import toystore.catalog.state.CatalogState;
import toystore.catalog.state.CatalogTables;
import toystore.catalog.state.OtherCatalogs;
import toystore.db.raft.BuiltinLogEngine;
import toystore.node.Node;
import toystore.node.NodeStart;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.replica.PeerReader;
import toystore.replica.ReachabilityMonitor;
import toystore.replica.Replica;
import toystore.replica.engine.LogEngines;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.heap.HeapGrowthLimit;
import toystore.settings.Role;

/** The process of a catalog: {@code --node catalog --data DIR [--catalog FILE]}. */
public final class CatalogMain {
  private static final Duration CONNECT = Duration.ofMillis(500);

  private CatalogMain() {}

  public static void main(String[] args) {
    NodeStart.run(args, Role.CATALOG, CatalogMain::assemble);
  }

  private static void assemble(Node node) throws IOException {
    node.limitHeap(HeapGrowthLimit::startForReplica);
    SocketNodeCaller caller = node.onStop("caller", node.newCaller(CONNECT));
    LeaderClient orders = LeaderClient.of(caller, node::config, Role.ORDER, LeaderObserver.NONE);
    Replica<CatalogState> replica = open(node, new LogEngines(new BuiltinLogEngine()), caller);
    CatalogLeader leader = CatalogLeader.start(node, replica, caller, orders);
    node.onStop(
        "reachability",
        ReachabilityMonitor.start(node, replica, caller, "the order replicas", orders));
    leader.showMetrics(node.metrics());
    replica.onceCaughtUp(() -> {});
    node.serving()
        .serve(
            replica.withMemberRoutes(leader.routes(node.config(), node.requestLog())),
            leader::status);
  }

  /**
   * Opens the replica's files, and joins the Raft group of the catalogs. If the replica needs state
   * that it cannot get from the Raft log, it fetches this state from another member or, during a
   * restore, from the backup.
   */
  private static Replica<CatalogState> open(
      Node node, LogEngines engines, SocketNodeCaller caller) {
    Path backup = node.backup();
    OtherCatalogs missedState =
        backup == null
            ? new CatalogCatchUp(new PeerReader(caller, node::config))
            : new CatalogBackup(backup);
    Replica<CatalogState> replica =
        Replica.open(
            node,
            engines,
            "catalog",
            CatalogTables.MIGRATIONS,
            (database, flushPolicy) -> new CatalogState(database, flushPolicy, missedState),
            new CatalogRecovery());
    replica.state().logTo(node.requestLog(), replica.logEnd());
    return replica;
  }
}
