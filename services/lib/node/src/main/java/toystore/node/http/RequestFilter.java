package toystore.node.http;

import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Method;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;

/**
 * The filter for all paths. It echoes the id of a request in the response, and implements rules of
 * the HTTP standard that Helidon 4.5 ignores.
 */
final class RequestFilter implements Filter {
  @Override
  public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
    ErrorFormat.repeatId(request.headers(), response.headers());
    if (request.headers().contains(HeaderValues.CONNECTION_KEEP_ALIVE)) {
      // An HTTP/1.0 client that asks to keep the connection open expects a confirmation.
      response.beforeSend(() -> response.headers().setIfAbsent(HeaderValues.CONNECTION_KEEP_ALIVE));
    }

    if (concernsServer(request)) {
      ApiResponses.sendOptions(response, "GET, HEAD, POST, OPTIONS");
    } else {
      chain.proceed();
    }
    // End the connection after a response with "Connection: close". Helidon would keep it open and
    // wait for another request.
    if (response.headers().contains(HeaderNames.CONNECTION)
        && response.headers().containsToken(HeaderValues.CONNECTION_CLOSE)) {
      throw new CloseConnectionException("Connection: close");
    }
  }

  /** Whether the request is {@code OPTIONS *}. */
  private static boolean concernsServer(RoutingRequest request) {
    return request.prologue().method().equals(Method.OPTIONS)
        && request.prologue().uriPath().rawPath().equals("*");
  }
}
