package toystore.frontend;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.InputLimits;
import toystore.protocol.codec.Json;

/** Reads checkouts, cancellations and the feed from any order replica. */
record CheckoutQueries(OrderReader replicas) {
  void checkout(ServerRequest request, ServerResponse response) throws Exception {
    relay(request, response, ApiPaths.CHECKOUTS + "/" + CheckoutRoutes.checkout(request));
  }

  void checkouts(ServerRequest request, ServerResponse response) throws Exception {
    String[] parameters = {"customer", "reference", "state", "after", "limit"};
    RequestParameters.allowOnly(request, parameters);
    String state = RequestParameters.text(request, "state");
    if (state != null
        && Stream.of(Checkout.State.values()).noneMatch(known -> known.toString().equals(state))) {
      throw ApiException.badRequest("state must be reserved, confirmed, released or expired");
    }
    if (!request.query().contains("customer")
        && !request.query().contains("reference")
        && !"reserved".equals(state)) {
      throw ApiException.badRequest(
          "a list of checkouts needs customer, reference or state=reserved; "
              + ApiPaths.EVENTS
              + " has all checkouts");
    }
    relay(request, response, ApiPaths.CHECKOUTS, parameters);
  }

  void cancellations(ServerRequest request, ServerResponse response) throws Exception {
    var _ = RequestParameters.after(request);
    relay(
        request,
        response,
        ApiPaths.ORDERS + "/" + RequestParameters.orderNumber(request) + ApiPaths.CANCELLATIONS,
        "after",
        "limit");
  }

  void events(ServerRequest request, ServerResponse response) throws Exception {
    relay(request, response, ApiPaths.EVENTS, "after", "limit");
  }

  private void relay(
      ServerRequest request, ServerResponse response, String path, String... parameters)
      throws Exception {
    RequestParameters.allowOnly(request, parameters);
    Map<String, String> query = new LinkedHashMap<>();
    for (String name : parameters) {
      String value = RequestParameters.text(request, name);
      if (value != null) {
        query.put(name, InputLimits.checkText(name, value, InputLimits.MAX_LABEL));
      }
    }
    String after = query.get("after");
    JsonNode found;
    String next;
    // A replica looks at a bounded number of records, of which none may be for this client.
    do {
      found = Json.tree(NodeErrors.bodyOf(replicas.get(ApiPaths.withQuery(path, query))));
      next = found.path("next").textValue();
    } while (next != null
        && !next.equals(query.put("after", next))
        && found.path("data").isEmpty());
    if (next != null && !next.equals(after)) {
      PathPrefix.linkToNext(request, response, ApiPaths.withQuery(path, query));
    }
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendLargeData(request, response, found.path("data"));
  }
}
