package toystore.sales.frontend.ticket;

import static java.util.Objects.requireNonNullElse;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.UUID;
import toystore.frontend.http.ProofHeader;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.id.OrderProof;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Ticket;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.message.SalesCalls;
import toystore.sales.message.TicketCode;

/** Reads tickets and admissions from any order replica. */
public record TicketQueries(JournalQueries journal) {
  public void ofCheckout(ServerRequest request, ServerResponse response) throws Exception {
    UUID id = InputLimits.checkoutId(request.path().pathParameters().get("id"));
    String path = ApiPaths.CHECKOUTS + "/" + id + ApiPaths.TICKETS;
    int limit = RequestParameters.limit(request, Ticket.MAX_PAGE);
    journal.relayPage(
        request,
        response,
        after ->
            SalesCalls.CHECKOUT_TICKETS.with(new SalesCalls.TicketsOfCheckout(id, after, limit)),
        path,
        "after",
        "limit");
  }

  public void ofOrder(ServerRequest request, ServerResponse response) throws Exception {
    long order = RequestParameters.orderNumber(request);
    OrderProof sent = ProofHeader.of(request);
    String proof = sent == null ? OrderProof.NONE : sent.text();
    int limit = RequestParameters.limit(request, Ticket.MAX_PAGE);
    journal.relayPage(
        request,
        response,
        after ->
            SalesCalls.ORDER_TICKETS.with(
                new SalesCalls.TicketsOfOrder(order, proof, after, limit)),
        ApiPaths.ORDERS + "/" + order + ApiPaths.TICKETS,
        "after",
        "limit");
  }

  public void ticket(ServerRequest request, ServerResponse response) throws Exception {
    TicketCode code = TicketCode.parse(request.path().pathParameters().get("code"));
    journal.relay(request, response, SalesCalls.TICKET.with(new SalesCalls.Code(code.text())));
  }

  public void count(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request, "at");
    String at =
        TicketRoutes.checkDoorName(requireNonNullElse(RequestParameters.text(request, "at"), ""));
    journal.relay(request, response, SalesCalls.ADMISSIONS.with(new SalesCalls.Door(at)), "at");
  }
}
