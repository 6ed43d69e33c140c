package toystore.frontend;

import static toystore.node.access.Access.ADMIT;
import static toystore.node.access.Access.BROWSE;
import static toystore.node.access.Access.BUY;
import static toystore.node.access.Access.OPERATE;
import static toystore.node.access.Access.READ;
import static toystore.node.access.Access.SELL;

import io.helidon.webserver.http.Handler;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.cache.ProductCache;
import toystore.config.StoreConfig;
import toystore.frontend.calloff.CallOffRoutes;
import toystore.frontend.checkout.CheckoutMetrics;
import toystore.frontend.checkout.CheckoutQueries;
import toystore.frontend.checkout.CheckoutRoutes;
import toystore.frontend.checkout.ExchangeRoute;
import toystore.frontend.feed.FeedRoutes;
import toystore.frontend.http.ReadMetrics;
import toystore.frontend.http.RefundOptions;
import toystore.frontend.page.PageFiles;
import toystore.frontend.page.PageRoutes;
import toystore.frontend.page.QrRoute;
import toystore.frontend.pool.PoolQueries;
import toystore.frontend.product.ProductChangesRoute;
import toystore.frontend.product.ProductQueries;
import toystore.frontend.purchase.OrderQueries;
import toystore.frontend.purchase.ScanQueries;
import toystore.frontend.report.RevenueReportRoute;
import toystore.frontend.report.TakingsRoute;
import toystore.frontend.stream.EventStreams;
import toystore.frontend.stream.ReopenedStreams;
import toystore.frontend.ticket.TicketQueries;
import toystore.frontend.ticket.TicketRoutes;
import toystore.frontend.token.AccessRoute;
import toystore.node.http.NodeRoutes;
import toystore.node.requestlog.RequestLog;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.message.CacheLeaseMessages;
import toystore.tls.PeerRole;

/**
 * All routes of a front end, each with the permission that it requires. {@code NodeServer} adds
 * those that every node has: {@code /status}, {@code /health} and {@code /metrics}.
 */
record FrontendRoutes(
    Handler purchase,
    OrderQueries orders,
    CheckoutRoutes sales,
    CheckoutQueries checkouts,
    TicketRoutes door,
    TicketQueries tickets,
    FeedRoutes feed,
    RevenueReportRoute report,
    TakingsRoute takings,
    RefundOptions options,
    ProductQueries products,
    PoolQueries pools,
    ProductChangesRoute changes,
    EventStreams streams,
    ScanQueries scans,
    CallOffRoutes callOffs,
    @Nullable ProductCache cache,
    RequestLog log) {

  /** Helidon tries the routes in this order, so the frequent ones come first. */
  NodeRoutes routes(ReadMetrics reads, CheckoutMetrics steps, StoreConfig config) {
    PageRoutes pages = new PageRoutes(config.currency(), config.zone());
    return new NodeRoutes()
        .logTo(log)
        .answerErrorsWith(new ReopenedStreams())
        .post(BUY, ApiPaths.ORDERS, purchase)
        .get(BROWSE, ApiPaths.PRODUCTS + "/{name}", reads.measured("product", products::product))
        .get(READ, ApiPaths.ORDERS + "/{number}", reads.measured("order", orders::order))
        .get(BROWSE, ApiPaths.PRODUCTS, reads.measured("products", products::products))
        .get(READ, ApiPaths.ORDERS, reads.measured("orders", orders::orders))
        .post(BUY, ApiPaths.CHECKOUTS, steps.creating(sales::create))
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/confirm", steps.buying("confirm", sales::confirm))
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/release", steps.measured("release", sales::release))
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/extend", steps.measured("extend", sales::extend))
        .get(BUY, ApiPaths.CHECKOUTS + "/{id}", checkouts::checkout)
        .get(BROWSE, ApiPaths.POOLS + "/{name}", reads.measured("pool", pools::pool))
        .get(BROWSE, ApiPaths.POOLS, reads.measured("pools", pools::pools))
        .post(ADMIT, ApiPaths.ADMISSIONS, door::admit)
        .get(BUY, ApiPaths.CHECKOUTS + "/{id}" + ApiPaths.TICKETS, tickets::ofCheckout)
        .get(ADMIT, ApiPaths.ADMISSIONS, tickets::count)
        .get(ADMIT, ApiPaths.TICKETS + "/{code}", tickets::ticket)
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.TICKETS, tickets::ofOrder)
        .post(SELL, ApiPaths.ORDERS + "/{number}/tickets/{unit}/replace", door::replace)
        .get(SELL, ApiPaths.REFUND_OPTIONS, options)
        .get(SELL, ApiPaths.CHECKOUTS, checkouts::checkouts)
        .post(
            SELL,
            ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS,
            steps.measured("cancel", sales::cancel))
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS, checkouts::cancellations)
        .post(
            SELL,
            ApiPaths.ORDERS + "/{number}" + ApiPaths.EXCHANGES,
            steps.measured("exchange", new ExchangeRoute(sales, options)))
        .get(READ, ApiPaths.CANCELLED_UNITS, checkouts::cancelledUnits)
        .get(SELL, ApiPaths.EVENTS, feed::page)
        .get(SELL, ApiPaths.STREAMS + ApiPaths.EVENTS, feed.stream(streams))
        .get(SELL, ApiPaths.SALES_REPORT, report::sales)
        .get(SELL, ApiPaths.DAY_REPORT, report::days)
        .get(SELL, ApiPaths.TAKINGS, takings)
        .get(READ, ApiPaths.RESTORES, orders::restores)
        .get(ADMIT, ApiPaths.LOST_PERIODS, orders::lostPeriods)
        .get(READ, ApiPaths.CLUSTER, streams::clusterState)
        .get(READ, ApiPaths.STREAMS + "/orders", streams::allOrders)
        .get(READ, ApiPaths.STREAMS + "/products", streams::products)
        .get(READ, ApiPaths.STREAMS + "/cluster", streams::cluster)
        .get(READ, ApiPaths.STREAMS, streams::topics)
        .get(READ, PageFiles.STORE, pages::store)
        .get(READ, PageFiles.CONSOLE, pages::file)
        .get(SELL, PageFiles.OFFICE, pages::file)
        .get(SELL, QrRoute.PATH, new QrRoute())
        .get(ADMIT, PageFiles.DOOR, pages::file)
        .get(BROWSE, ApiPaths.ACCESS, new AccessRoute(config.security()))
        .get(BROWSE, ApiPaths.SELLER, new SellerRoute(config))
        .get(SELL, ApiPaths.ORDER_REPORT, scans::orders)
        .get(SELL, ApiPaths.MINUTE_REPORT, scans::minutes)
        .get(BROWSE, PageFiles.FOLDER + "*", pages::file)
        .post(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.PAYOUTS, callOffs::payOut)
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.PAYOUTS, callOffs::payouts)
        .post(OPERATE, ApiPaths.POOLS + "/{name}" + ApiPaths.CALL_OFF, callOffs::callOff)
        .post(OPERATE, ApiPaths.PRODUCT_CHANGES, changes::change)
        .get(OPERATE, ApiPaths.PRODUCT_CHANGES, changes::list)
        .get(READ, ApiPaths.ORDERS + "/{number}/origin", orders::origin)
        .get(READ, "/openapi", new OpenApiRoute())
        .message(
            ApiPaths.INVALIDATION,
            CacheLeaseMessages.Invalidation.class,
            Set.of(PeerRole.CATALOG),
            this::invalidate);
  }

  private CacheLeaseMessages.InvalidationAck invalidate(CacheLeaseMessages.Invalidation message) {
    if (cache == null || !cache.invalidate(message.session(), message.names())) {
      throw new ApiException(410, "there is no such cache session");
    }
    message.names().forEach(name -> log.write(() -> "invalidated " + name + " in the cache"));
    return new CacheLeaseMessages.InvalidationAck();
  }
}
