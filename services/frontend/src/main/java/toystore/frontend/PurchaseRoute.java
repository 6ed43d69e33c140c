package toystore.frontend;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.List;
import java.util.UUID;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestBody;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Uuids;
import toystore.protocol.message.PurchaseRequest;
import toystore.protocol.sale.KeyIds;

/** Handles purchases ({@code POST /orders}). */
final class PurchaseRoute implements PurchaseMetrics.PurchaseHandler {
  static final HeaderName KEY = HeaderNames.create(ApiPaths.IDEMPOTENCY_KEY);
  private static final HeaderName VERSION = HeaderNames.create(ApiPaths.PRODUCT_VERSION);
  static final Header REPLAYED =
      HeaderValues.createCached(HeaderNames.create(ApiPaths.REPLAYED), "true");

  private final PurchaseForwarder purchases;
  private final CheckoutRoutes sales;
  private final ProductReader products;
  private final int maxBodyBytes;

  PurchaseRoute(
      PurchaseForwarder purchases, CheckoutRoutes sales, ProductReader products, int maxBodyBytes) {
    this.sales = sales;
    this.purchases = purchases;
    this.products = products;
    this.maxBodyBytes = maxBodyBytes;
  }

  /** The body of the response to a successful purchase. */
  private record OrderPlaced(long orderNumber) {}

  @Override
  public PurchaseMetrics.Accepted handle(ServerRequest request, ServerResponse response)
      throws Exception {
    OrderRequestBody body = OrderRequestBody.parse(RequestBody.readJson(request, maxBodyBytes));
    String client = request.isSecure() && request.headers().contains(KEY) ? clientName() : null;
    PurchaseRequest purchase =
        new PurchaseRequest(orderId(request), body.name(), body.quantity(), client);
    String customer = body.customer();
    return switch (customer == null ? purchases.buy(purchase) : sales.buy(purchase, customer)) {
      case PurchaseRequest.Placed placed -> {
        response.header(VERSION, Long.toString(placed.productVersion()));
        // If the request has no Idempotency-Key, only this front end can have sent the purchase
        // again. The response does not report this.
        boolean repeated = placed.replayed() && request.headers().contains(KEY);
        if (repeated) {
          response.header(REPLAYED);
        }
        ApiResponses.sendData(request, response, new OrderPlaced(placed.number()));
        yield new PurchaseMetrics.Accepted(
            repeated ? PurchaseMetrics.Outcome.REPLAYED : PurchaseMetrics.Outcome.PLACED,
            placed.number());
      }
      case PurchaseRequest.OutOfStock stock ->
          throw new PurchaseMetrics.Refused(
              PurchaseMetrics.Outcome.OUT_OF_STOCK,
              new ApiException(
                  new ApiProblem(
                      409,
                      "not enough stock: "
                          + stock.left()
                          + " of '"
                          + body.name()
                          + "' left, "
                          + body.quantity()
                          + " wanted",
                      body.name(),
                      null)));
      case PurchaseRequest.UnknownProduct unknown ->
          throw new PurchaseMetrics.Refused(
              PurchaseMetrics.Outcome.UNKNOWN_PRODUCT, products.notFound(body.name()));
      case PurchaseRequest.OrderIdReused reused ->
          throw new PurchaseMetrics.Refused(
              PurchaseMetrics.Outcome.OTHER_BODY,
              new ApiException(
                  422,
                  "this Idempotency-Key was used for another purchase, order "
                      + reused.number()
                      + "; a new purchase needs a new key"));
      case PurchaseRequest.NeedsCustomer _ -> throw ApiException.needsCustomer(body.name());
      case PurchaseRequest.Undecided _ ->
          throw new IllegalStateException("the answer is not final");
    };
  }

  /**
   * Returns the order id of a request. The id is derived from the {@code Idempotency-Key}, so that
   * a repeated request has the same id. A request without a key gets a new id.
   */
  static UUID orderId(ServerRequest request) {
    if (!request.headers().contains(KEY)) {
      return Uuids.fresh();
    }
    List<String> keys = request.headers().all(KEY, List::of);
    if (keys.size() != 1) {
      throw ApiException.badRequest("Idempotency-Key is given more than once");
    }
    return Uuids.fromIdempotencyKey(keys.getFirst());
  }

  /** The owner of the key of the request that this thread answers. */
  static String clientName() {
    IdentifiedClient client = IdentifiedClient.current();
    return client == null ? KeyIds.ANONYMOUS : client.name();
  }
}
