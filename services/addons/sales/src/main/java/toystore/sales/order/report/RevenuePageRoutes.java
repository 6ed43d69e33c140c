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

/** The endpoints of an order replica for the pages of a report and of its bookings. */
public final class RevenuePageRoutes {
  /** A page ends after this time, long before a front end would ask another replica. */
  private static final Duration WORK = Duration.ofMillis(100);

  private final Replica<OrderLog> replica;
  private final Duration timeout;

  /** A page keeps a core and a connection to H2 busy. The others remain for sales. */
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
