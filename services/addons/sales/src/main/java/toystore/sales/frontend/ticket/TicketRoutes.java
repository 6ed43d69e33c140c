package toystore.sales.frontend.ticket;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.IdempotencyKey;
import toystore.frontend.http.ProofHeader;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.http.InputLimits;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.message.TicketRequest;

/**
 * Handles the public requests that admit a ticket, undo an admission, or replace a ticket's code.
 */
public record TicketRoutes(TicketSender leader, DoorMetrics metrics, int maxBodyBytes) {
  private static final int MAX_TIME = 40;

  public void admit(ServerRequest request, ServerResponse response) throws InterruptedException {
    metrics.measure(() -> {
      TicketRequest.Scan scan = scan(request);
      boolean repeated = answer(request, response, leader.decide(scan, null), scan.at());
      return repeated ? "repeated" : scan.undo() ? "undone" : "admitted";
    });
  }

  /**
   * Parses the request for an admission or an undo. The ticket's code is checked last, so that a
   * malformed request gets status 400 and is not reported as an unknown ticket.
   */
  private TicketRequest.Scan scan(ServerRequest request) {
    BodyFields body = BodyFields.read(request, maxBodyBytes, "code", "at", "undo", "admission");
    UUID keyId = IdempotencyKey.id(request, ApiPaths.ADMISSIONS);
    String at = checkDoorName(body.text("at"));
    boolean undo = body.isSet("undo");
    String admission = body.optionalText("admission", MAX_TIME);
    if (admission != null && !undo) {
      throw ApiException.badRequest("admission says what an undo takes back, so it needs undo");
    }
    TicketCode code = TicketCode.parse(body.text("code"));
    return new TicketRequest.Scan(keyId, code, at, undo, IdentifiedClient.currentName(), admission);
  }

  static String checkDoorName(String at) {
    try {
      return InputLimits.checkName(at);
    } catch (ApiException e) {
      throw new ApiException(400, "at must name a pool or a product: " + e.getMessage(), e);
    }
  }

  public void replace(ServerRequest request, ServerResponse response) throws InterruptedException {
    var _ = BodyFields.read(request, maxBodyBytes);
    long order = RequestParameters.orderNumber(request);
    long unit = InputLimits.number("unit", request.path().pathParameters().get("unit"));
    if (unit < 1 || unit > InputLimits.MAX_QUANTITY) {
      throw ApiException.notFound(
          "the tickets of an order are numbered from 1 to its quantity", Long.toString(unit), null);
    }
    UUID keyId = IdempotencyKey.requiredId(request, order + ApiPaths.TICKETS + "/" + unit);
    var replace =
        new TicketRequest.Replace(keyId, order, (int) unit, IdentifiedClient.currentName());
    var _ = answer(request, response, leader.decide(replace, ProofHeader.of(request)), null);
  }

  /**
   * Sends the ticket to the client, or throws the error for a failed request. Returns whether the
   * client has sent this request before.
   */
  private boolean answer(
      ServerRequest request, ServerResponse response, TicketAnswer answer, @Nullable String at) {
    return switch (answer) {
      case TicketAnswer.Done(Ticket ticket, boolean replayed) -> {
        boolean repeated = IdempotencyKey.reportReplay(request, response, replayed);
        ApiResponses.sendData(request, response, ticket);
        yield repeated;
      }
      case TicketAnswer.Refused refused -> throw refused.error(at);
      case TicketAnswer.Failed(ApiProblem problem) -> throw new ApiException(problem);
      case TicketAnswer.Undecided _ -> throw new IllegalStateException("the answer is not final");
    };
  }
}
