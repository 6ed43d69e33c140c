package toystore.frontend;

import static toystore.node.access.Access.ADMIT;
import static toystore.node.access.Access.BROWSE;
import static toystore.node.access.Access.BUY;
import static toystore.node.access.Access.OPERATE;
import static toystore.node.access.Access.READ;

import java.security.GeneralSecurityException;
import toystore.frontend.addon.PagesAddOn;
import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.http.CrossOriginReads;
import toystore.frontend.http.ReadMetrics;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.frontend.pool.PoolQueries;
import toystore.frontend.product.ProductChangesRoute;
import toystore.frontend.product.ProductQueries;
import toystore.frontend.purchase.OrderQueries;
import toystore.frontend.purchase.PurchaseMetrics;
import toystore.frontend.purchase.PurchaseRoute;
import toystore.frontend.purchase.PurchaseSender;
import toystore.frontend.token.AccessRoute;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.CacheLeaseMessages;
import toystore.node.Node;
import toystore.node.cache.ProductCache;
import toystore.node.http.NodeRoutes;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.StoreConfig;

/**
 * Lists the routes of a front end, each with the permission that it requires. The add-ons list
 * their own routes, and {@code NodeServer} adds the routes that every node has: {@code /status},
 * {@code /health} and {@code /metrics}.
 */
record FrontendRoutes(Node node, Leaders leaders, NodeReaders readers, Products stock) {

  /**
   * Returns the routes. Helidon tries them in this order, so the most frequently used routes come
   * first.
   */
  NodeRoutes routes(
      PurchaseSender sender,
      PurchaseMetrics metrics,
      SalesAddOn.Sales sales,
      PagesAddOn.Pages pages)
      throws GeneralSecurityException {
    StoreConfig config = node.config();
    PurchaseRoute purchase =
        new PurchaseRoute(
            sender,
            sales.withCustomer(),
            sales.errors(),
            stock.reader(),
            metrics,
            config.http().maxBodyBytes());
    OrderQueries orders =
        new OrderQueries(
            readers.orders(),
            readers.restores(),
            leaders.orders(),
            config.http().requestDeadline());
    ProductQueries products = new ProductQueries(stock.reader(), stock.catalog().pages());
    PoolQueries pools = new PoolQueries(stock.catalog().pages());
    ProductChangesRoute changes = new ProductChangesRoute(leaders.catalog(), config.http());
    ReadMetrics reads = new ReadMetrics(node.metrics());

    NodeRoutes routes = withFilters(config);
    routes
        .post(BUY, ApiPaths.ORDERS, purchase)
        .get(BROWSE, ApiPaths.PRODUCTS + "/{name}", reads.measured("product", products::product))
        .get(READ, ApiPaths.ORDERS + "/{number}", reads.measured("order", orders::order))
        .get(BROWSE, ApiPaths.PRODUCTS, reads.measured("products", products::products))
        .get(READ, ApiPaths.ORDERS, reads.measured("orders", orders::orders))
        .get(BROWSE, ApiPaths.POOLS + "/{name}", reads.measured("pool", pools::pool))
        .get(BROWSE, ApiPaths.POOLS, reads.measured("pools", pools::pools));
    sales.addTo(routes, pages);
    pages.addTo(routes);
    return routes
        .get(READ, ApiPaths.RESTORES, orders::restores)
        .get(ADMIT, ApiPaths.LOST_PERIODS, orders::lostPeriods)
        .get(BROWSE, ApiPaths.ACCESS, new AccessRoute(config.security()))
        .get(BROWSE, ApiPaths.SELLER, new SellerRoute(config))
        .get(READ, ApiPaths.SETUP_RISKS, pools::risks)
        .post(OPERATE, ApiPaths.PRODUCT_CHANGES, changes::change)
        .get(OPERATE, ApiPaths.PRODUCT_CHANGES, changes::list)
        .get(READ, ApiPaths.ORDERS + "/{number}/origin", orders::origin)
        .get(READ, "/openapi", new OpenApiRoute())
        .serve(NodeCalls.INVALIDATE, this::invalidate);
  }

  private NodeRoutes withFilters(StoreConfig config) throws GeneralSecurityException {
    NodeRoutes routes = new NodeRoutes().logTo(node.requestLog());
    if (!config.http().corsOrigins().isEmpty()) {
      routes.filterFirst(new CrossOriginReads(config.http().corsOrigins()));
    }
    if (config.tracing().enabled()) {
      routes.observeWith(node.onStop("tracing", new RequestTracing(config, node.name())));
    }
    return routes;
  }

  private CacheLeaseMessages.InvalidationAck invalidate(CacheLeaseMessages.Invalidation message) {
    ProductCache cache = stock.cache();
    if (cache == null || !cache.invalidate(message.session(), message.names())) {
      throw new ApiException(410, "there is no such cache session");
    }
    message
        .names()
        .forEach(name -> node.requestLog().write(() -> "invalidated " + name + " in the cache"));
    return new CacheLeaseMessages.InvalidationAck();
  }
}
