package toystore.order;

import java.io.IOException;
import java.time.Duration;
import toystore.db.raft.BuiltinLogEngine;
import toystore.node.AddOns;
import toystore.node.Node;
import toystore.node.NodeStart;
import toystore.node.http.NodeRoutes;
import toystore.order.archive.ArchiveRoutes;
import toystore.order.compare.HashComparison;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.OrderProposer;
import toystore.order.loss.LossRoutes;
import toystore.order.purchase.PurchaseRoutes;
import toystore.order.purchase.PurchaseService;
import toystore.order.read.OrderRoutes;
import toystore.order.read.RestoreRoutes;
import toystore.order.token.TokenRoutes;
import toystore.order.token.TokenService;
import toystore.replica.PeerReader;
import toystore.replica.Replica;
import toystore.replica.engine.LogEngines;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.heap.HeapGrowthLimit;
import toystore.settings.Role;

/**
 * The main class of an order replica's process. It takes arguments such as {@code --node order-3
 * --data DIR}.
 */
public final class OrderMain {
  private static final Duration CONNECT = Duration.ofMillis(500);

  private OrderMain() {}

  public static void main(String[] args) {
    NodeStart.run(args, Role.ORDER, OrderMain::assemble);
  }

  private static void assemble(Node node) throws IOException {
    node.limitHeap(HeapGrowthLimit::startForReplica);
    SocketNodeCaller caller = node.onStop("caller", node.newCaller(CONNECT));
    LogEngines engines = new LogEngines(new BuiltinLogEngine());
    OrderAddOn addOn = AddOns.find(OrderAddOn.class);

    OrderReplica own = OrderReplica.open(node, engines, caller, addOn);
    Replica<OrderLog> replica = own.replica();
    OrderLeader leader = OrderLeader.start(node, replica, caller);
    own.startChecks(node);
    OrderAddOn.Sales sales = addOn.start(node, replica, leader);
    PurchaseService purchases = leader.purchases(sales::buyAsBaskets, node.metrics());
    TokenService tokens = leader.tokens(node);

    Duration timeout = node.config().http().requestDeadline();
    OrderProposer proposer = leader.proposer();
    JournalReads journal = new JournalReads(replica, timeout);
    NodeRoutes routes = new NodeRoutes();
    new OrderRoutes(
            replica, proposer, own.histories(), sales::cancelled, timeout, node.requestLog())
        .addTo(routes);
    new PurchaseRoutes(replica, leader.keys(), leader.comparison(), purchases, proposer)
        .addTo(routes);
    sales.addTo(routes, journal);
    new RestoreRoutes(replica, timeout).addTo(routes);
    new LossRoutes(replica, proposer, timeout).addTo(routes);
    new ArchiveRoutes(replica, proposer, leader.catalog(), sales::firstNeeded, timeout)
        .addTo(routes);
    new TokenRoutes(replica.readGuard(), tokens).addTo(routes);
    journal.addTo(routes);
    PeerReader peers = new PeerReader(caller, node::config);
    node.onStop("hash comparison", HashComparison.start(node, replica, peers)).addTo(routes);
    node.serving().serve(replica.withMemberRoutes(routes), own::status);
  }
}
