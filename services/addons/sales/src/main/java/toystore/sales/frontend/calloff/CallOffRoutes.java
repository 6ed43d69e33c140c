package toystore.sales.frontend.calloff;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.http.ProofHeader;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.calloff.CallOffChoices.Choice;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.time.Deadline;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Price;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.message.CallOffMessage;
import toystore.sales.message.SalesCalls;
import toystore.settings.HttpSettings;

/**
 * Handles the public requests for call-offs and payouts. A payout records that staff have given a
 * buyer the refund that they owed.
 */
public record CallOffRoutes(CallOffSender leader, JournalQueries journal, HttpSettings http) {
  public void callOff(ServerRequest request, ServerResponse response) throws InterruptedException {
    BodyFields body =
        BodyFields.read(
            request,
            http.maxBodyBytes(),
            "dry_run",
            "products",
            "cancel_others",
            "fair_share",
            "number");
    Deadline deadline = Deadline.in(http.requestDeadline());
    var message =
        new CallOffMessage(
            InputLimits.checkName(request.path().pathParameters().get("name")),
            body.has("number") ? body.number("number", 1, Long.MAX_VALUE) : null,
            choices(body),
            body.isSet("dry_run"),
            IdentifiedClient.currentName(),
            deadline.left().toMillis());
    ApiResponses.sendLargeData(request, response, leader.callOff(message, deadline));
  }

  private static CallOffChoices choices(BodyFields body) {
    boolean cancelOthers = body.isSet("cancel_others");
    boolean fairShare = body.isSet("fair_share");
    if (cancelOthers && fairShare) {
      throw ApiException.badRequest(
          "cancel_others and fair_share both choose for all other products; give only one");
    }
    JsonNode items = body.object().path("products");
    if (body.has("products") && (!items.isArray() || items.size() > CallOffChoices.MAX_NAMED)) {
      throw ApiException.badRequest(
          "products must be a list of at most " + CallOffChoices.MAX_NAMED + " choices");
    }
    Map<String, CallOffChoices.Named> named = new TreeMap<>();
    for (JsonNode node : items) {
      BodyFields item = BodyFields.of(node, "each of products", "name", "cancel", "amount");
      String name = InputLimits.checkName(item.text("name"));
      if (named.put(name, new CallOffChoices.Named(name, choice(name, item))) != null) {
        throw ApiException.badRequest("the product '" + name + "' has two choices");
      }
    }
    return new CallOffChoices(
        List.copyOf(named.values()),
        cancelOthers ? Choice.CANCEL : fairShare ? Choice.FAIR_SHARE : null);
  }

  private static Choice choice(String name, BodyFields item) {
    if (item.isSet("cancel") == item.has("amount")) {
      throw ApiException.badRequest(
          "the product '" + name + "' needs either cancel with the value true, or an amount");
    }
    if (item.has("amount") && item.cents("amount") > Price.MAX_CENTS) {
      throw ApiException.badRequest("amount must be at most " + new Price(Price.MAX_CENTS));
    }
    return item.has("amount") ? Choice.each(item.cents("amount")) : Choice.CANCEL;
  }

  public void payOut(ServerRequest request, ServerResponse response) throws InterruptedException {
    BodyFields body = BodyFields.read(request, http.maxBodyBytes(), "paid_by", "by_card");
    long order = RequestParameters.orderNumber(request);
    String paidBy = body.paidBy();
    if (paidBy == null) {
      throw ApiException.badRequest(
          "paid_by must say how the buyer got the money, such as cash or card");
    }
    var message =
        new PayoutMessage(
            IdempotencyKey.requiredId(request, order + ApiPaths.PAYOUTS),
            order,
            paidBy,
            IdentifiedClient.currentName(),
            body.byCard());
    PayoutMessage.Answer answer =
        leader.payOut(message, ProofHeader.of(request), Deadline.in(http.requestDeadline()));
    var _ = IdempotencyKey.reportReplay(request, response, answer.replayed());
    ApiResponses.sendData(request, response, answer.payout());
  }

  public void payouts(ServerRequest request, ServerResponse response) throws Exception {
    long order = RequestParameters.orderNumber(request);
    journal.relay(request, response, SalesCalls.PAYOUTS.with(new OrderCalls.OrderNumber(order)));
  }
}
