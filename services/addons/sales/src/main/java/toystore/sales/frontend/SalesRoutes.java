package toystore.sales.frontend;

import static toystore.node.access.Access.ADMIT;
import static toystore.node.access.Access.BUY;
import static toystore.node.access.Access.OPERATE;
import static toystore.node.access.Access.READ;
import static toystore.node.access.Access.SELL;

import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.http.PagedStreams;
import toystore.frontend.leader.OrderReader;
import toystore.frontend.purchase.CustomerPurchases;
import toystore.frontend.token.AccessRoute;
import toystore.internal.call.Call;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.RevenuePage;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.LongBodies;
import toystore.sales.frontend.calloff.CallOffRoutes;
import toystore.sales.frontend.calloff.CallOffSender;
import toystore.sales.frontend.checkout.CheckoutMetrics;
import toystore.sales.frontend.checkout.CheckoutQueries;
import toystore.sales.frontend.checkout.CheckoutRefusals;
import toystore.sales.frontend.checkout.CheckoutRoutes;
import toystore.sales.frontend.checkout.CheckoutSender;
import toystore.sales.frontend.checkout.ExchangeRoute;
import toystore.sales.frontend.checkout.JournalPurchases;
import toystore.sales.frontend.feed.FeedRoutes;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.frontend.report.RevenueReportRoute;
import toystore.sales.frontend.report.RevenueReports;
import toystore.sales.frontend.report.ScanQueries;
import toystore.sales.frontend.report.TakingsRoute;
import toystore.sales.frontend.ticket.DoorMetrics;
import toystore.sales.frontend.ticket.TicketQueries;
import toystore.sales.frontend.ticket.TicketRoutes;
import toystore.sales.frontend.ticket.TicketSender;
import toystore.sales.message.SalesCalls;
import toystore.settings.StoreConfig;

/** The public routes of the sales add-on, each with the permission that it requires. */
record SalesRoutes(
    Node node,
    OrderReader replicas,
    CheckoutSender checkoutSender,
    TicketSender ticketSender,
    CallOffSender callOffSender,
    CheckoutRefusals errors,
    CheckoutMetrics steps)
    implements SalesAddOn.Sales {

  /** Registers the routes. Helidon tries them in this order, so the frequent ones come first. */
  @Override
  public void addTo(NodeRoutes routes, PagedStreams streams) {
    StoreConfig config = node.config();
    int maxBodyBytes = config.http().maxBodyBytes();
    LongBodies longBodies = new LongBodies(config.http().requestDeadline());
    AccessRoute access = new AccessRoute(config.security());
    JournalQueries journal = new JournalQueries(replicas);
    CheckoutRoutes sales =
        new CheckoutRoutes(checkoutSender, errors, longBodies, maxBodyBytes, access::maySell);
    CheckoutQueries checkouts = new CheckoutQueries(journal);
    TicketRoutes door =
        new TicketRoutes(ticketSender, new DoorMetrics(node.metrics()), maxBodyBytes);
    TicketQueries tickets = new TicketQueries(journal);
    FeedRoutes feed = new FeedRoutes(replicas);
    RevenueReportRoute report =
        new RevenueReportRoute(reports(SalesCalls.SALES), config.zoneId().getId());
    TakingsRoute takings = new TakingsRoute(reports(SalesCalls.TAKINGS), config.zoneId().getId());
    ScanQueries scans = new ScanQueries(journal, config.zoneId().getId());
    CallOffRoutes callOffs = new CallOffRoutes(callOffSender, journal, config.http());

    routes
        .post(BUY, ApiPaths.CHECKOUTS, steps.creating(sales::create))
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/confirm", steps.buying("confirm", sales::confirm))
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/release", steps.measured("release", sales::release))
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/extend", steps.measured("extend", sales::extend))
        .get(BUY, ApiPaths.CHECKOUTS + "/{id}", checkouts::checkout)
        .post(ADMIT, ApiPaths.ADMISSIONS, door::admit)
        .get(BUY, ApiPaths.CHECKOUTS + "/{id}" + ApiPaths.TICKETS, tickets::ofCheckout)
        .get(ADMIT, ApiPaths.ADMISSIONS, tickets::count)
        .get(ADMIT, ApiPaths.TICKETS + "/{code}", tickets::ticket)
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.TICKETS, tickets::ofOrder)
        .post(SELL, ApiPaths.ORDERS + "/{number}/tickets/{unit}/replace", door::replace)
        .get(SELL, ApiPaths.CHECKOUTS, checkouts::checkouts)
        .post(
            SELL,
            ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS,
            steps.measured("cancel", sales::cancel))
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS, checkouts::cancellations)
        .post(
            SELL,
            ApiPaths.ORDERS + "/{number}" + ApiPaths.EXCHANGES,
            steps.measured("exchange", new ExchangeRoute(sales)))
        .get(READ, ApiPaths.CANCELLED_UNITS, checkouts::cancelledUnits)
        .get(SELL, ApiPaths.EVENTS, feed::page)
        .get(SELL, ApiPaths.STREAMS + ApiPaths.EVENTS, feed.stream(streams))
        .get(SELL, ApiPaths.SALES_REPORT, report::sales)
        .get(SELL, ApiPaths.DAY_REPORT, report::days)
        .get(SELL, ApiPaths.TAKINGS, takings)
        .get(SELL, ApiPaths.BOOKINGS, scans::bookings)
        .get(SELL, ApiPaths.ORDER_REPORT, scans::orders)
        .get(SELL, ApiPaths.MINUTE_REPORT, scans::minutes)
        .post(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.PAYOUTS, callOffs::payOut)
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.PAYOUTS, callOffs::payouts)
        .post(OPERATE, ApiPaths.POOLS + "/{name}" + ApiPaths.CALL_OFF, callOffs::callOff);
  }

  private RevenueReports reports(Call<SalesCalls.ReportPage, RevenuePage> pages) {
    return new RevenueReports(pages, replicas, node.config().http().requestDeadline());
  }

  @Override
  public CustomerPurchases withCustomer() {
    return new JournalPurchases(checkoutSender, errors);
  }

  @Override
  public NodeDetails.Purchases successful() {
    return steps.successful();
  }
}
