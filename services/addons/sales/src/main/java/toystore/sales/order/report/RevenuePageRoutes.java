package toystore.sales.order.report;

import java.time.Duration;
import java.util.List;
import toystore.internal.message.Found;
import toystore.internal.message.RevenuePage;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.Bulkhead;
import toystore.node.rpc.CallContext;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.protocol.api.Booking;
import toystore.protocol.api.SalesQuery;
import toystore.replica.Replica;
import toystore.sales.message.SalesCalls;

/**
 * The endpoints at which an order replica returns pages of the sales reports, and of the list of
 * single sales, refunds and payouts (the bookings).
 */
public final class RevenuePageRoutes {
  /**
   * The time limit for reading one page. It is far shorter than the time after which a front end
   * would try another replica.
   */
  private static final Duration WORK = Duration.ofMillis(100);

  private final Replica<OrderLog> replica;
  private final Duration timeout;

  /**
   * Lets the replica read only one page of a report at a time. Each page occupies a core and an H2
   * connection, and the other cores and connections must stay free for sales.
   */
  private final Bulkhead pages = new Bulkhead(1, "reports");

  public RevenuePageRoutes(Replica<OrderLog> replica, Duration timeout) {
    this.replica = replica;
    this.timeout = timeout;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(SalesCalls.BOOKINGS, new JournalReads(replica, timeout).handler(this::bookings))
        .serve(SalesCalls.SALES, (page, call) -> page(page, call, false))
        .serve(SalesCalls.TAKINGS, (page, call) -> page(page, call, true));
  }

  private Found<List<Booking>> bookings(SalesCalls.ReportPage page, CallContext call) {
    SalesQuery days = page.query();
    call.requireCheap(() -> ByteBudget.BYTES);
    return new BookingScan(replica.state(), days, page.after()).page(Deadline.in(WORK));
  }

  private RevenuePage page(SalesCalls.ReportPage page, CallContext call, boolean takings)
      throws Exception {
    SalesQuery query = page.query();
    replica.readGuard().awaitCurrent(call, timeout);
    return pages.run(() ->
        new RevenueScan(replica.state(), query, takings).page(page.after(), Deadline.in(WORK)));
  }
}
