package toystore.frontend;

import static toystore.node.access.Access.BUY;
import static toystore.node.access.Access.OPERATE;
import static toystore.node.access.Access.READ;
import static toystore.node.access.Access.SELL;

import io.helidon.webserver.http.Handler;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.cache.ProductCache;
import toystore.frontend.stream.EventStreams;
import toystore.node.http.NodeRoutes;
import toystore.page.PageFiles;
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
    QueryRoutes queries,
    CheckoutRoutes sales,
    CheckoutQueries checkouts,
    OrderOriginRoute origin,
    ProductChangesRoute changes,
    EventStreams streams,
    @Nullable ProductCache cache) {

  /** Helidon tries the routes in this order, so the frequent ones come first. */
  NodeRoutes routes(ReadMetrics reads, CrossOriginReads otherSites) {
    PageRoutes pages = new PageRoutes();
    return new NodeRoutes()
        .post(BUY, ApiPaths.ORDERS, purchase)
        .get(
            READ,
            ApiPaths.PRODUCTS + "/{name}",
            otherSites.allow(reads.measured("product", queries::product)))
        .get(READ, ApiPaths.ORDERS + "/{number}", reads.measured("order", queries::order))
        .get(
            READ,
            ApiPaths.PRODUCTS,
            otherSites.allow(reads.measured("products", queries::products)))
        .get(READ, ApiPaths.ORDERS, reads.measured("orders", queries::orders))
        .post(BUY, ApiPaths.CHECKOUTS, sales::create)
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/confirm", sales::confirm)
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/release", sales::release)
        .post(BUY, ApiPaths.CHECKOUTS + "/{id}/extend", sales::extend)
        .get(BUY, ApiPaths.CHECKOUTS + "/{id}", checkouts::checkout)
        .get(SELL, ApiPaths.CHECKOUTS, checkouts::checkouts)
        .post(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS, sales::cancel)
        .get(SELL, ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS, checkouts::cancellations)
        .get(SELL, ApiPaths.EVENTS, checkouts::events)
        .get(SELL, ApiPaths.STREAMS + ApiPaths.EVENTS, streams::events)
        .get(READ, ApiPaths.RESTORES, queries::restores)
        .get(READ, ApiPaths.CLUSTER, streams::clusterState)
        .get(READ, ApiPaths.STREAMS + "/orders", streams::allOrders)
        .get(READ, ApiPaths.STREAMS + "/products", otherSites.allow(streams::products))
        .get(READ, ApiPaths.STREAMS + "/cluster", streams::cluster)
        .get(READ, ApiPaths.STREAMS, streams::topics)
        .get(READ, PageFiles.STORE, pages::store)
        .get(READ, PageFiles.CONSOLE, pages::file)
        .get(READ, PageFiles.FOLDER + "*", pages::file)
        .post(OPERATE, ApiPaths.PRODUCT_CHANGES, changes::change)
        .get(OPERATE, ApiPaths.PRODUCT_CHANGES, changes::list)
        .get(READ, ApiPaths.ORDERS + "/{number}/origin", origin)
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
    return new CacheLeaseMessages.InvalidationAck();
  }
}
