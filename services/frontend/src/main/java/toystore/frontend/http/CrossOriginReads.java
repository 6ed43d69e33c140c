package toystore.frontend.http;

import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lets web pages of other sites read the products and pools (CORS). It allows only reads without
 * credentials, so such a page cannot use a password that its visitor has entered for the store.
 *
 * @param origins the allowed origins, from the setting {@code http.cors-origins}
 */
public record CrossOriginReads(List<String> origins) implements Filter {
  private static final Pattern PATHS =
      Pattern.compile("(/(products|pools)(/[^/]+)?|/streams/products)/?");
  private static final String READABLE = "Age, Cache-Status, ETag, Link, Retry-After, X-Request-Id";
  private static final String SENDABLE =
      "Cache-Control, If-Match, If-None-Match, Last-Event-ID, traceparent, tracestate, X-Request-Id";

  @Override
  public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
    if (PATHS.matcher(request.prologue().uriPath().rawPath()).matches()) {
      // Add the CORS headers just before sending. An error response discards headers that were set
      // earlier, and the page must be able to read errors such as 404 too.
      response.beforeSend(() -> allow(request, response));
    }
    chain.proceed();
  }

  private void allow(RoutingRequest request, RoutingResponse response) {
    // Set "Vary: Origin" even if the request has no Origin header. Otherwise a cache could serve
    // this response, which lacks the CORS headers, to an allowed site.
    response.header(
        HeaderNames.VARY,
        response
            .headers()
            .value(HeaderNames.VARY)
            .map(others -> others + ", Origin")
            .orElse("Origin"));
    String origin = request.headers().value(HeaderNames.ORIGIN).orElse("");
    if (!origins.contains(origin)) {
      return;
    }
    response.header(HeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    if (request.prologue().method().equals(Method.OPTIONS)) {
      // This is a preflight request, which a browser sends before it uses a header in SENDABLE.
      response.header(HeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, SENDABLE);
      response.header(HeaderNames.ACCESS_CONTROL_MAX_AGE, "600");
    } else {
      response.header(HeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, READABLE);
    }
  }
}
