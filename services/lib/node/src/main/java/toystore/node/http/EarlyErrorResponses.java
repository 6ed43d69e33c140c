package toystore.node.http;

import io.helidon.http.DirectHandler;
import io.helidon.webserver.http.DirectHandlers;
import toystore.internal.http.ApiProblem;

/**
 * Creates the responses to errors that Helidon detects before it selects a route, for example to
 * malformed requests. Responses to these early errors have the same format as responses to all
 * other errors.
 */
final class EarlyErrorResponses {
  private EarlyErrorResponses() {}

  static DirectHandlers handlers() {
    DirectHandler handler =
        (request, type, status, headers, message) -> {
          ApiProblem problem =
              new ApiProblem(
                  status.code(),
                  message == null || message.isBlank() ? status.reasonPhrase() : message);
          byte[] body = ErrorFormat.encode(problem, null, request.headers(), headers);
          return DirectHandler.TransportResponse.builder()
              .status(status)
              .headers(headers)
              .entity(body)
              .build();
        };
    DirectHandlers.Builder handlers = DirectHandlers.builder();
    for (DirectHandler.EventType type : DirectHandler.EventType.values()) {
      handlers.addHandler(type, handler);
    }
    return handlers.build();
  }
}
