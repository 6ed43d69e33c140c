package toystore.sales.order;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.order.OrderAddOn;
import toystore.order.OrderLeader;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LevelUpgrade;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.message.ArchivedOrders;
import toystore.protocol.message.FeatureLevel;
import toystore.replica.Replica;
import toystore.sales.order.calloff.CallOffService;
import toystore.sales.order.calloff.NeededOrders;
import toystore.sales.order.calloff.Payouts;
import toystore.sales.order.calloff.ReplicaCallOffRoutes;
import toystore.sales.order.checkout.BasketClient;
import toystore.sales.order.checkout.CancellationRoutes;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.checkout.CheckoutMaintenance;
import toystore.sales.order.checkout.CheckoutService;
import toystore.sales.order.checkout.LeaderCheckoutRoutes;
import toystore.sales.order.checkout.ReplicaCheckoutMetrics;
import toystore.sales.order.feed.FeedGaps;
import toystore.sales.order.feed.OrderFeedRoutes;
import toystore.sales.order.payment.ProofCheck;
import toystore.sales.order.queue.QueueFeature;
import toystore.sales.order.queue.QueueMetrics;
import toystore.sales.order.queue.QueueService;
import toystore.sales.order.queue.SharedRows;
import toystore.sales.order.queue.WaitingRoom;
import toystore.sales.order.report.RevenuePageRoutes;
import toystore.sales.order.scan.ScanRoutes;
import toystore.sales.order.ticket.ReplicaTicketRoutes;
import toystore.sales.order.ticket.TicketService;

/** The services and routes of the add-on in one order replica. */
final class OrderSales implements OrderAddOn.Sales {
  private final Replica<OrderLog> replica;
  private final OrderLeader leader;
  private final Duration timeout;
  private final CheckoutBook book;
  private final WaitingRoom room;
  private final TicketService tickets;
  private final CheckoutService checkouts;
  private final CallOffService callOffs;
  private final FeedGaps gaps;

  OrderSales(Node node, Replica<OrderLog> replica, OrderLeader leader) {
    this.replica = replica;
    this.leader = leader;
    timeout = node.config().http().requestDeadline();
    OrderLog log = replica.state();
    OrderProposer proposer = leader.proposer();
    book = log.feature(CheckoutFeature.class).book();
    room = log.feature(QueueFeature.class).room();

    BasketClient baskets = new BasketClient(leader.catalog(), leader.holds(), log.journal());
    replica.onLeadership(baskets);
    var rows = SharedRows.from(leader.catalog());
    QueueService queues =
        new QueueService(log, proposer, baskets, new SharedRows(rows), leader.upgrade());
    queues.start(leader.tasks());
    QueueMetrics.bind(node.metrics(), log);
    tickets = new TicketService(log, proposer, queues::hasDoor);
    checkouts = new CheckoutService(log, proposer, baskets, queues);
    CheckoutMaintenance maintenance = new CheckoutMaintenance(leader.tasks(), log, proposer);
    maintenance.start(baskets);
    ReplicaCheckoutMetrics.bind(node.metrics(), log, maintenance);
    callOffs = new CallOffService(log, proposer, rows::changes, baskets::update, room::length);
    gaps = node.onStop("feed gaps", new FeedGaps(log.journal()));
    gaps.start();
  }

  @Override
  public void addTo(NodeRoutes routes, JournalReads reads) {
    OrderLog log = replica.state();
    LevelUpgrade upgrade = leader.upgrade();
    ProofCheck proofs = new ProofCheck(log.lookup(), log.journal(), leader.proposer(), timeout);
    Payouts payouts = new Payouts(log, leader.proposer(), timeout);
    new LeaderCheckoutRoutes(replica, this::sell, room, upgrade, proofs, reads, timeout)
        .addTo(routes);
    new CancellationRoutes(log, upgrade, reads).addTo(routes);
    new ReplicaTicketRoutes(replica, tickets, book::checkout, upgrade, proofs, timeout)
        .addTo(routes);
    new ReplicaCallOffRoutes(replica.readGuard(), callOffs, payouts, upgrade, proofs, reads)
        .addTo(routes);
    new OrderFeedRoutes(replica, gaps, reads, upgrade).addTo(routes);
    new RevenuePageRoutes(replica, upgrade, timeout).addTo(routes);
    new ScanRoutes(replica, book::cancelled, timeout).addTo(routes);
  }

  private List<CheckoutAnswer> sell(List<CheckoutRequest> batch, Deadline deadline)
      throws Exception {
    leader.comparison().await(deadline);
    return leader.keys().sell(batch, checkouts::decide, deadline);
  }

  @Override
  public List<CheckoutAnswer> buyAsBaskets(List<CheckoutRequest> batch, Deadline deadline)
      throws Exception {
    leader.upgrade().require(FeatureLevel.POOLS);
    return checkouts.decide(batch, deadline);
  }

  @Override
  public int cancelled(long order) {
    return book.cancelled(order);
  }

  @Override
  public ArchivedOrders.@Nullable Needed firstNeeded(long from, long end) throws IOException {
    CallOffService.Rows rows = SharedRows.from(leader.catalog())::changes;
    long wallMs = System.currentTimeMillis();
    return new NeededOrders(
            replica.state(), book::checkout, rows, wallMs, Deadline.in(timeout.dividedBy(2)))
        .first(from, end);
  }

  @Override
  public boolean tryToBegin() throws Exception {
    return tickets.tryToBegin();
  }
}
