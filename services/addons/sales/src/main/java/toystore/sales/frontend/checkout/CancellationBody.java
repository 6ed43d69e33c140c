package toystore.sales.frontend.checkout;

import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.IdempotencyKey;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Refund;

/** Parses the body of a request that cancels units of an order, or only gives money back. */
final class CancellationBody {
  private static final List<String> DETAILS =
      List.of("units", "if_unused", "amount", "pay_back", "once", "paid_by", "by_card");
  private static final String[] FIELDS =
      Stream.concat(Stream.of("quantity", "restock", "reason"), DETAILS.stream())
          .toArray(String[]::new);

  private CancellationBody() {}

  static CheckoutRequest.Cancel read(ServerRequest request, int maxBytes) {
    BodyFields body = BodyFields.read(request, maxBytes, FIELDS);
    long order = RequestParameters.orderNumber(request);
    Long cents = body.has("amount") ? body.cents("amount") : null;
    boolean onlyMoney = body.object().path("quantity").toString().equals("0");
    if (onlyMoney && cents != null && cents == 0) {
      throw ApiException.badRequest("with the quantity 0, amount must be above 0");
    }
    int quantity = onlyMoney && cents != null ? 0 : body.quantity();
    boolean restock = (quantity > 0 || body.has("restock")) && body.flag("restock");
    boolean payBack = body.has("pay_back") ? body.flag("pay_back") : !body.has("paid_by");
    if (payBack && body.has("paid_by")) {
      throw ApiException.badRequest(
          "paid_by says that staff have given the money back, so pay_back cannot be true; leave one of them out");
    }
    return new CheckoutRequest.Cancel(
        IdempotencyKey.requiredId(request, Long.toString(order)),
        order,
        quantity,
        restock && quantity > 0,
        body.optionalText("reason", InputLimits.MAX_REASON),
        DETAILS.stream().anyMatch(body::has)
            ? new RefundDetails(
                body.has("units") ? units(body.object().path("units"), quantity) : null,
                body.isSet("if_unused"),
                cents,
                payBack,
                body.optionalText("once", Refund.MAX_ONCE),
                body.paidBy(),
                !body.has("pay_back") && !body.has("paid_by"),
                body.byCard())
            : null,
        IdentifiedClient.currentName(),
        body.has("if_unused") && !body.flag("if_unused"));
  }

  static List<Integer> units(JsonNode items, int quantity) {
    if (!items.isArray() || items.size() > Refund.MAX_UNITS) {
      throw ApiException.badRequest(
          "units must be a list of at most " + Refund.MAX_UNITS + " numbers of tickets");
    }
    Set<Integer> units = new TreeSet<>();
    for (JsonNode item : items) {
      if (!item.isIntegralNumber() || !item.canConvertToInt() || item.intValue() < 1) {
        throw ApiException.badRequest(
            "each of units must be the number of a ticket in its order, from 1");
      }
      if (!units.add(item.intValue())) {
        throw ApiException.badRequest("units names ticket " + item + " twice");
      }
    }
    if (units.size() != quantity) {
      throw ApiException.badRequest(
          "units must name as many tickets as quantity: " + quantity + ", not " + units.size());
    }
    return List.copyOf(units);
  }
}
