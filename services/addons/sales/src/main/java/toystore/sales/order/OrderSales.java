package toystore.sales.order;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CatalogCalls;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.ticket.DroppedTicket;
import toystore.internal.time.Deadline;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.order.OrderAddOn;
import toystore.order.OrderLeader;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.OrderProposer;
import toystore.replica.Replica;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketRequest;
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
import toystore.sales.order.checkout.LevelFilter;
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
import toystore.sales.order.ticket.TicketRepetition;
import toystore.sales.order.ticket.TicketService;
import toystore.settings.StoreConfig;

/** The services and routes of the sales add-on in one order replica. */
final class OrderSales implements OrderAddOn.Sales {
  private final Replica<OrderLog> replica;
  private final OrderLeader leader;
  private final Duration timeout;
  private final int unitCents;
  private final PoolChanges.Source rows;
  private final CheckoutBook book;
  private final WaitingRoom room;
  private final TicketService tickets;
  private final TicketRepetition repetition;
  private final CheckoutService checkouts;
  private final CallOffService callOffs;
  private final FeedGaps gaps;

  OrderSales(Node node, Replica<OrderLog> replica, OrderLeader leader) {
    this.replica = replica;
    this.leader = leader;
    timeout = node.config().http().requestDeadline();
    unitCents = StoreConfig.unitCents(node.config().currency());
    OrderLog log = replica.state();
    OrderProposer proposer = leader.proposer();
    book = log.feature(CheckoutFeature.class).book();
    room = log.feature(QueueFeature.class).room();

    BasketClient baskets = new BasketClient(leader.catalog(), leader.holds(), log.journal());
    replica.onLeadership(baskets);
    rows =
        (since, deadline) -> leader.catalog().ask(CatalogCalls.POOL_CHANGES.with(since), deadline);
    QueueService queues = new QueueService(log, proposer, baskets, new SharedRows(rows));
    queues.start(leader.tasks());
    QueueMetrics.bind(node.metrics(), log);
    tickets = new TicketService(log, proposer, queues::doors);
    tickets.start(leader.tasks());
    repetition =
        new TicketRepetition(
            log,
            proposer,
            node.directory().resolveSibling(DroppedTicket.FILE),
            () -> leader.upgrade().reaches(FeatureLevel.SAFE_RESCUES));
    repetition.start(leader.tasks());
    checkouts = new CheckoutService(log, proposer, baskets, queues, unitCents);
    CheckoutMaintenance maintenance = new CheckoutMaintenance(leader.tasks(), log, proposer);
    maintenance.start(baskets);
    ReplicaCheckoutMetrics.bind(node.metrics(), log, maintenance);
    callOffs = new CallOffService(log, proposer, rows, baskets::update, room::length, unitCents);
    gaps = node.onStop("feed gaps", new FeedGaps(log.journal()));
    gaps.start();
  }

  @Override
  public void addTo(NodeRoutes routes, JournalReads reads) {
    OrderLog log = replica.state();
    var sales = new LevelFilter(this::level, leader.upgrade()::obstacle, this::sell);
    ProofCheck proofs = new ProofCheck(log.lookup(), log.journal(), leader.proposer(), timeout);
    Payouts payouts = new Payouts(log, leader.proposer(), timeout);
    new LeaderCheckoutRoutes(replica, sales, room, proofs, reads, timeout).addTo(routes);
    new CancellationRoutes(log, reads).addTo(routes);
    new ReplicaTicketRoutes(
            replica, this::changeTickets, book::checkout, proofs, unitCents, timeout)
        .addTo(routes);
    new ReplicaCallOffRoutes(callOffs, payouts, proofs, leader.comparison(), reads).addTo(routes);
    new OrderFeedRoutes(replica, gaps, reads).addTo(routes);
    new RevenuePageRoutes(replica, timeout).addTo(routes);
    new ScanRoutes(replica, book::cancelled, timeout).addTo(routes);
  }

  private int level(int wanted) throws Exception {
    if (!leader.upgrade().reaches(wanted)) {
      // If this replica has lost its leadership without noticing, it may lack the log entry that
      // raised the feature level. So catch up before reporting a level that is too low.
      replica.readGuard().awaitAllCommitted(timeout);
    }
    return replica.state().journal().level();
  }

  private List<CheckoutAnswer> sell(List<CheckoutRequest> batch, Deadline deadline)
      throws Exception {
    leader.comparison().await(deadline);
    // A refund or an exchange must know whether its tickets were used. So first redo the admissions
    // and other ticket changes that a restore has lost, if there are any.
    repetition.complete();
    return leader.keys().sell(batch, checkouts::decide, deadline);
  }

  private List<TicketAnswer> changeTickets(List<TicketRequest> batch, Deadline deadline)
      throws Exception {
    repetition.complete();
    return tickets.decide(batch, deadline);
  }

  @Override
  public List<CheckoutAnswer> buyAsBaskets(List<CheckoutRequest> batch, Deadline deadline)
      throws Exception {
    return checkouts.decide(batch, deadline);
  }

  @Override
  public int cancelled(long order) {
    return book.cancelled(order);
  }

  @Override
  public ArchivedOrders.@Nullable Needed firstNeeded(long from, long end) throws IOException {
    long wallMs = System.currentTimeMillis();
    return new NeededOrders(
            replica.state(), book::checkout, rows, wallMs, Deadline.in(timeout.dividedBy(2)))
        .first(from, end);
  }
}
