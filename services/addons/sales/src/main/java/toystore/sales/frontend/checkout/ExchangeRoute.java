package toystore.sales.frontend.checkout;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.math.BigDecimal;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.http.ProofHeader;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Exchange;
import toystore.protocol.api.Refund;

/** Answers {@code POST /orders/{number}/exchanges}. */
public record ExchangeRoute(CheckoutRoutes sales) implements Handler {

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws Exception {
    byte[] body = BodyFields.receive(request, CheckoutRoutes.MAX_BASKET_BYTES);
    CheckoutRequest.Exchange exchangeRequest =
        sales.baskets().runLimited(body, 1, () -> read(request, body));
    CheckoutAnswer answer = sales.leader().decide(exchangeRequest, ProofHeader.of(request));
    if (!(answer instanceof CheckoutAnswer.Done done)) {
      throw sales.refusals().error(answer);
    }
    Refund old = requireNonNull(done.exchanged()).view();
    Checkout now = done.view();
    BigDecimal byCard = BigDecimal.valueOf(requireNonNullElse(exchangeRequest.byCard(), 0L), 2);
    CheckoutRoutes.send(
        request,
        response,
        new Exchange(old, now, now.total().subtract(old.amount()).subtract(byCard)),
        done.replayed());
  }

  private static CheckoutRequest.Exchange read(ServerRequest request, byte[] bytes) {
    BodyFields body =
        BodyFields.parse(
            bytes, "units", "lines", "expected_difference", "paid_by", "by_card", "if_unused");
    long order = RequestParameters.orderNumber(request);
    JsonNode units = body.list("units", Refund.MAX_UNITS);
    return new CheckoutRequest.Exchange(
        IdempotencyKey.requiredId(request, order + ApiPaths.EXCHANGES),
        order,
        CancellationBody.units(units, units.size()),
        CheckoutRoutes.lines(body.list("lines", Basket.MAX_LINES)),
        body.has("expected_difference") ? body.cents("expected_difference", true) : null,
        body.paidBy(),
        !body.has("if_unused") || body.flag("if_unused"),
        IdentifiedClient.currentName(),
        body.byCard());
  }
}
