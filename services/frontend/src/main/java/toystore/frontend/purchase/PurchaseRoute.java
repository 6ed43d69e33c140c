package toystore.frontend.purchase;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.http.ProofHeader;
import toystore.frontend.product.UnknownProducts;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestBody;

/**
 * Handles purchases ({@code POST /orders}), and records their outcome and duration in the metrics.
 */
public record PurchaseRoute(
    PurchaseSender leader,
    CustomerPurchases withCustomer,
    BasketErrors baskets,
    UnknownProducts products,
    PurchaseMetrics metrics,
    int maxBodyBytes)
    implements Handler {
  private static final HeaderName VERSION = HeaderNames.create(ApiPaths.PRODUCT_VERSION);

  /** The body of the response to a successful purchase. */
  private record OrderPlaced(long orderNumber) {}

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws InterruptedException {
    long begun = System.nanoTime();
    try {
      PurchaseRequest.Placed placed = buy(request);
      response.header(VERSION, Long.toString(placed.productVersion()));
      String proof = placed.proof();
      if (proof != null) {
        response.header(ProofHeader.NAME, proof);
      }
      boolean repeated = IdempotencyKey.reportReplay(request, response, placed.replayed());
      ApiResponses.sendData(request, response, new OrderPlaced(placed.number()));
      metrics.succeeded(placed.number(), repeated, System.nanoTime() - begun);
    } catch (InterruptedException | RuntimeException | Error e) {
      metrics.failed(e);
      throw e;
    }
  }

  private PurchaseRequest.Placed buy(ServerRequest request) throws InterruptedException {
    OrderRequestBody body = OrderRequestBody.parse(RequestBody.readJson(request, maxBodyBytes));
    String name = body.name();
    String client =
        request.isSecure() && IdempotencyKey.isIn(request) ? IdempotencyKey.owner() : null;
    PurchaseRequest purchase =
        new PurchaseRequest(IdempotencyKey.id(request), name, body.quantity(), client);
    String customer = body.customer();
    return switch (customer == null ? leader.buy(purchase) : withCustomer.buy(purchase, customer)) {
      case PurchaseRequest.Placed placed -> placed;
      case PurchaseRequest.OutOfStock(long left, PurchaseRequest.Why why) -> {
        if (why != null) {
          throw baskets.error(CheckoutAnswer.of(why));
        }
        String lack = left + " of '" + name + "' left, " + body.quantity() + " wanted";
        throw new ApiException(new ApiProblem(409, "not enough stock: " + lack, name, null));
      }
      case PurchaseRequest.UnknownProduct _ -> throw products.notFound(name);
      case PurchaseRequest.OrderIdReused(long number) ->
          throw new ApiException(
              422,
              "this Idempotency-Key was used for another purchase, order "
                  + number
                  + "; a new purchase needs a new key");
      case PurchaseRequest.NeedsCustomer _ -> throw ApiException.needsCustomer(name);
      case PurchaseRequest.Undecided _ ->
          throw new IllegalStateException("the answer is not final");
    };
  }
}
