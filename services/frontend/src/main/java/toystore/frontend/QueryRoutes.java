package toystore.frontend;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.frontend.stream.OrderView;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.InputLimits;
import toystore.protocol.api.Restore;
import toystore.protocol.codec.Json;

/** Answers the queries for products and orders. */
final class QueryRoutes {
  /** The maximum number of orders in a page, which bounds the heap that one response occupies. */
  private static final int MAX_ORDERS = 1_000;

  /** Describes the last restore that concerns the position of a client (RFC 9651 §3.2). */
  private static final HeaderName RESTORED = HeaderNames.create("Restored");

  private final ProductReader products;
  private final OrderReader orders;
  private final RestoreReader restores;
  private final EncodedProducts encodedProducts = new EncodedProducts();

  QueryRoutes(ProductReader products, OrderReader orders) {
    this.products = products;
    this.orders = orders;
    this.restores = new RestoreReader(orders);
  }

  void product(ServerRequest request, ServerResponse response) throws Exception {
    String name = InputLimits.checkName(request.path().pathParameters().get("name"));
    if (RequestParameters.wantsFullView(request)) {
      send(request, response, products.full(ApiPaths.product(name)));
      return;
    }
    ProductReader.Found found = products.product(name);
    EncodedProducts.Encoded encoded = encodedProducts.of(found.product());
    response.header(encoded.tag());
    if (found.age() != null) {
      response.header(HeaderNames.AGE, Long.toString(found.age().toSeconds()));
    }
    ApiResponses.sendEncoded(request, response, encoded.json());
  }

  void products(ServerRequest request, ServerResponse response) throws Exception {
    String after = RequestParameters.afterName(request);
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE, ApiPaths.PRODUCT_PAGE);
    send(
        request,
        response,
        RequestParameters.wantsFullView(request)
            ? products.full(ApiPaths.products(after, limit))
            : products.page(after, limit));
  }

  void order(ServerRequest request, ServerResponse response) throws Exception {
    long number = RequestParameters.orderNumber(request);
    send(request, response, read(request, "/" + number));
  }

  void orders(ServerRequest request, ServerResponse response) throws Exception {
    if (request.query().contains("customer") || request.query().contains("reference")) {
      throw ApiException.badRequest(
          "orders cannot be searched; GET " + ApiPaths.CHECKOUTS + " takes customer and reference");
    }
    int newest = RequestParameters.newest(request, MAX_ORDERS);
    if (newest > 0) {
      send(request, response, read(request, "?newest=" + newest));
      return;
    }
    long after = RequestParameters.after(request);
    int limit = RequestParameters.limit(request, MAX_ORDERS);
    // Without a position, a replica begins with the first order that is not archived.
    byte[] page = read(request, "?limit=" + limit + (after < 0 ? "" : "&after=" + after));
    for (Restore restore : after < 0 ? List.<Restore>of() : restores.all()) {
      if (restore.concerns(after)) {
        response
            .headers()
            .add(RESTORED, "first_order=" + restore.firstOrder() + ", time_ms=" + restore.timeMs());
      }
    }
    String next = nextPage(page, limit);
    if (next != null) {
      PathPrefix.linkToNext(
          request, response, next + (RequestParameters.wantsFullView(request) ? "&view=full" : ""));
    }
    send(request, response, page);
  }

  void restores(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request);
    ApiResponses.sendData(request, response, restores.all());
  }

  /** Returns the path of the page after a full page of orders, or null if the page is not full. */
  static @Nullable String nextPage(byte[] page, int limit) throws IOException {
    List<Numbered> listed = Json.mapper().readValue(page, Page.class).data();
    return listed.size() < limit
        ? null
        : ApiPaths.ORDERS + "?after=" + listed.getLast().number() + "&limit=" + limit;
  }

  private record Page(List<Numbered> data) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Numbered(long number) {}

  private byte[] read(ServerRequest request, String rest) throws IOException, InterruptedException {
    return NodeErrors.bodyOf(orders.get(OrderView.of(request).path(rest)));
  }

  /** Sends the response of another node, and a tag for conditional requests. */
  private static void send(ServerRequest request, ServerResponse response, byte[] json) {
    response.header(HeaderNames.ETAG, ContentTag.of(json));
    ApiResponses.sendEncoded(request, response, json);
  }
}
