package toystore.frontend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.cache.ProductCache;
import toystore.node.access.Access;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.InputLimits;
import toystore.protocol.message.CacheLeaseMessages;
import toystore.protocol.message.NodeReply;
import toystore.tls.PeerRole;

/** The routes of a front end: the public API, and the invalidations that the catalog sends. */
final class FrontendRoutes {
  /** The maximum number of orders in a page, which bounds the heap that one response occupies. */
  private static final int MAX_ORDERS = 1_000;

  private static final Pattern FIRST_ORDER = Pattern.compile("\\{\"number\":(\\d+),");

  private final ProductReader products;
  private final PurchaseRoute purchases;
  private final OrderReader orders;
  private final @Nullable ProductCache cache;
  private final PurchaseMetrics metrics;
  private final EncodedProducts encodedProducts = new EncodedProducts();

  FrontendRoutes(
      ProductReader products,
      PurchaseRoute purchases,
      OrderReader orders,
      @Nullable ProductCache cache,
      PurchaseMetrics metrics) {
    this.products = products;
    this.purchases = purchases;
    this.orders = orders;
    this.cache = cache;
    this.metrics = metrics;
  }

  NodeRoutes routes() {
    return new NodeRoutes()
        .post(Access.BUY, ApiPaths.ORDERS, metrics.measured(purchases))
        .get(Access.READ, ApiPaths.PRODUCTS + "/{name}", this::product)
        .get(Access.READ, ApiPaths.ORDERS + "/{number}", this::order)
        .get(Access.READ, ApiPaths.PRODUCTS, this::products)
        .get(Access.READ, ApiPaths.ORDERS, this::orders)
        .message(
            ApiPaths.INVALIDATION,
            CacheLeaseMessages.Invalidation.class,
            Set.of(PeerRole.CATALOG),
            this::invalidate);
  }

  private void product(ServerRequest request, ServerResponse response) throws Exception {
    String name = InputLimits.checkName(request.path().pathParameters().get("name"));
    ProductReader.Found found = products.product(name);
    EncodedProducts.Encoded encoded = encodedProducts.of(found.product());
    response.header(encoded.tag());
    if (found.age() != null) {
      response.header(HeaderNames.AGE, Long.toString(found.age().toSeconds()));
    }
    ApiResponses.sendEncoded(request, response, encoded.json());
  }

  private void products(ServerRequest request, ServerResponse response) throws Exception {
    String after = RequestParameters.afterName(request);
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE, ApiPaths.PRODUCT_PAGE);
    byte[] page = products.page(after, limit);
    response.header(HeaderNames.ETAG, ContentTag.of(page));
    ApiResponses.sendEncoded(request, response, page);
  }

  private void order(ServerRequest request, ServerResponse response) throws Exception {
    long number =
        RequestParameters.number("order number", request.path().pathParameters().get("number"));
    NodeReply reply = orders.get(ApiPaths.ORDERS + "/" + number);
    if (reply.status() == 404) {
      throw ApiException.notFound("order not found", Long.toString(number), null);
    }
    send(request, response, reply);
  }

  private void orders(ServerRequest request, ServerResponse response) throws Exception {
    int newest = RequestParameters.newest(request, MAX_ORDERS);
    if (newest > 0) {
      send(request, response, orders.get(ApiPaths.ORDERS + "?newest=" + newest));
      return;
    }
    long after = RequestParameters.after(request);
    int limit = RequestParameters.limit(request, MAX_ORDERS);
    // Without a position, a replica begins with the first order that is not archived.
    NodeReply reply =
        orders.get(ApiPaths.ORDERS + "?limit=" + limit + (after < 0 ? "" : "&after=" + after));
    // The numbers of orders have no gaps, so the last order of a full page has this number.
    long last = firstOrder(reply.body()) + limit - 1;
    if (endsWithOrder(reply.body(), last)) {
      response.header(
          HeaderNames.LINK,
          "<" + ApiPaths.ORDERS + "?after=" + last + "&limit=" + limit + ">; rel=\"next\"");
    }
    send(request, response, reply);
  }

  /** The number of the first order in a page, or 0 if there is none. */
  private static long firstOrder(byte[] page) {
    Matcher first = FIRST_ORDER.matcher(new String(page, 0, Math.min(page.length, 64), ISO_8859_1));
    return first.find() ? Long.parseLong(first.group(1)) : 0;
  }

  /** Whether the last order in a page has this number. */
  static boolean endsWithOrder(byte[] page, long number) {
    // In a name, quotation marks are escaped, so a name never contains this text.
    String begin = "{\"number\":";
    String text = new String(page, ISO_8859_1);
    return text.startsWith(begin + number + ",", text.lastIndexOf(begin));
  }

  /** Sends the response of an order replica, and a tag for conditional requests. */
  private static void send(ServerRequest request, ServerResponse response, NodeReply reply)
      throws IOException {
    OrderReader.requireOk(reply);
    response.header(HeaderNames.ETAG, ContentTag.of(reply.body()));
    ApiResponses.sendEncoded(request, response, reply.body());
  }

  private CacheLeaseMessages.InvalidationAck invalidate(CacheLeaseMessages.Invalidation message) {
    if (cache == null || !cache.invalidate(message.session(), message.names())) {
      throw new ApiException(410, "there is no such cache session");
    }
    return new CacheLeaseMessages.InvalidationAck();
  }
}
