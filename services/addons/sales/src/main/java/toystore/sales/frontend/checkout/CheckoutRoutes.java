package toystore.sales.frontend.checkout;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.http.ProofHeader;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.node.failure.OverloadedException;
import toystore.node.failure.UnknownOutcome;
import toystore.node.http.ApiResponses;
import toystore.node.overload.LongBodies;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;

/** Handles the public requests that create or change checkouts, or cancel orders. */
public record CheckoutRoutes(
    CheckoutSender leader,
    CheckoutRefusals refusals,
    LongBodies baskets,
    int maxBodyBytes,
    BooleanSupplier maySell) {
  /**
   * The size limit for a request body with a basket. The largest basket fits, even if every
   * character of its product names is escaped in JSON.
   */
  static final int MAX_BASKET_BYTES = 2 << 20;

  /**
   * Creates a checkout and sends the response. Returns whether the checkout is waiting in a queue.
   */
  public boolean create(ServerRequest request, ServerResponse response) throws Exception {
    CheckoutRequest.Create basket = basket(request);
    if (basket.paidBy() != null && !maySell.getAsBoolean()) {
      throw new ApiException(
          403, "paid_by says that staff have taken the money, so it needs the role sell");
    }
    CheckoutAnswer answer = leader.decide(basket);
    answer(request, response, basket, answer);
    return answer instanceof CheckoutAnswer.Done done
        && done.checkout().state() == Checkout.State.WAITING;
  }

  private CheckoutRequest.Create basket(ServerRequest request) throws Exception {
    byte[] body = BodyFields.receive(request, MAX_BASKET_BYTES);
    return baskets.runLimited(body, 1, () -> basket(request, body));
  }

  private static CheckoutRequest.Create basket(ServerRequest request, byte[] bytes) {
    BodyFields body =
        BodyFields.parse(
            bytes,
            "lines",
            "customer",
            "reference",
            "expires_in",
            "expected_total",
            "confirm",
            "wait",
            "paid_by");
    return new CheckoutRequest.Create(
        IdempotencyKey.id(request, ApiPaths.CHECKOUTS),
        lines(body.list("lines", Basket.MAX_LINES)),
        body.optionalText("customer", InputLimits.MAX_LABEL),
        body.optionalText("reference", InputLimits.MAX_LABEL),
        body.has("expires_in") ? seconds(body) : Basket.DEFAULT_SECONDS,
        body.has("expected_total") ? body.cents("expected_total") : null,
        body.isSet("confirm"),
        waits(body),
        body.paidBy());
  }

  private static boolean waits(BodyFields body) {
    if (!body.isSet("wait")) {
      return false;
    }
    if (!body.has("customer")) {
      throw ApiException.badRequest(
          "wait needs a customer, because each customer has only one position in a queue");
    }
    if (body.isSet("confirm")) {
      throw ApiException.badRequest(
          "wait cannot be combined with confirm; confirm the checkout when it is reserved");
    }
    return true;
  }

  /**
   * Parses the lines of a basket. Lines for the same product are merged into one, at the position
   * of the first of them.
   */
  static List<Basket.Line> lines(JsonNode items) {
    Map<String, Integer> units = new LinkedHashMap<>();
    for (int i = 0; i < items.size(); i++) {
      BodyFields line = BodyFields.of(items.get(i), "line " + (i + 1), "name", "quantity");
      try {
        String name = InputLimits.checkName(line.text("name"));
        if (units.merge(name, line.quantity(), Integer::sum) > InputLimits.MAX_QUANTITY) {
          throw ApiException.badRequest(
              "the lines of '"
                  + name
                  + "' add up to more than "
                  + InputLimits.MAX_QUANTITY
                  + " units");
        }
      } catch (ApiException e) {
        throw new ApiException(400, "line " + (i + 1) + ": " + e.getMessage(), e);
      }
    }
    return units.entrySet().stream()
        .map(line -> new Basket.Line(line.getKey(), line.getValue()))
        .toList();
  }

  private static int seconds(BodyFields body) {
    return (int) body.number("expires_in", 1, Basket.MAX_SECONDS);
  }

  public void confirm(ServerRequest request, ServerResponse response) throws InterruptedException {
    BodyFields body = BodyFields.read(request, maxBodyBytes, "if_expired");
    boolean retry =
        switch (body.has("if_expired") ? body.text("if_expired") : "refuse") {
          case "refuse" -> false;
          case "retry" -> true;
          default -> throw ApiException.badRequest("if_expired must be refuse or retry");
        };
    answer(request, response, new CheckoutRequest.Confirm(checkout(request), retry));
  }

  public void release(ServerRequest request, ServerResponse response) throws InterruptedException {
    var _ = BodyFields.read(request, maxBodyBytes);
    answer(request, response, new CheckoutRequest.Release(checkout(request)));
  }

  public void extend(ServerRequest request, ServerResponse response) throws InterruptedException {
    int seconds = seconds(BodyFields.read(request, maxBodyBytes, "expires_in"));
    UUID checkout = checkout(request);
    answer(
        request,
        response,
        new CheckoutRequest.Extend(
            IdempotencyKey.id(request, checkout.toString()), checkout, seconds));
  }

  public void cancel(ServerRequest request, ServerResponse response) throws InterruptedException {
    CheckoutRequest cancel = CancellationBody.read(request, maxBodyBytes);
    answer(request, response, cancel, leader.decide(cancel, ProofHeader.of(request)));
  }

  static UUID checkout(ServerRequest request) {
    return InputLimits.checkoutId(request.path().pathParameters().get("id"));
  }

  private void answer(ServerRequest request, ServerResponse response, CheckoutRequest sale)
      throws InterruptedException {
    answer(request, response, sale, leader.decide(sale));
  }

  private void answer(
      ServerRequest request, ServerResponse response, CheckoutRequest sale, CheckoutAnswer answer)
      throws InterruptedException {
    switch (answer) {
      case CheckoutAnswer.Done done -> {
        try {
          send(request, response, done.view(), done.replayed());
        } catch (OverloadedException e) {
          boolean needsKey = sale instanceof CheckoutRequest.Keyed && !IdempotencyKey.isIn(request);
          throw needsKey ? UnknownOutcome.of(String.valueOf(e.getMessage())) : e;
        }
      }
      case CheckoutAnswer.Refunded done -> send(request, response, done.view(), done.replayed());
      case CheckoutAnswer.Failed(var problem)
          when sale instanceof CheckoutRequest.Extend && problem.code() == 409 ->
          throw refusals.noneLeft(problem.message());
      case CheckoutAnswer other -> throw refusals.error(other);
    }
  }

  static void send(ServerRequest request, ServerResponse response, Object data, boolean replayed) {
    var _ = IdempotencyKey.reportReplay(request, response, replayed);
    ApiResponses.sendLargeData(request, response, data);
  }
}
