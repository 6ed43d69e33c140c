package toystore.sales.frontend.ticket;

import static java.util.Objects.requireNonNullElse;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.UUID;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.node.http.RequestParameters;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.message.TicketCode;

/** Reads tickets and admissions from any order replica. */
public record TicketQueries(JournalQueries journal) {
  public void ofCheckout(ServerRequest request, ServerResponse response) throws Exception {
    UUID id = InputLimits.checkoutId(request.path().pathParameters().get("id"));
    String path = ApiPaths.CHECKOUTS + "/" + id + ApiPaths.TICKETS;
    journal.relay(request, response, path, "after", "limit");
  }

  public void ofOrder(ServerRequest request, ServerResponse response) throws Exception {
    String path = ApiPaths.ORDERS + "/" + RequestParameters.orderNumber(request) + ApiPaths.TICKETS;
    journal.relayWithProof(request, response, path, "after", "limit");
  }

  public void ticket(ServerRequest request, ServerResponse response) throws Exception {
    TicketCode code = TicketCode.parse(request.path().pathParameters().get("code"));
    journal.relay(request, response, ApiPaths.ticket(code.text()));
  }

  public void count(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "at");
    var _ = TicketRoutes.place(requireNonNullElse(RequestParameters.text(request, "at"), ""));
    journal.relay(request, response, ApiPaths.ADMISSIONS, "at");
  }
}
