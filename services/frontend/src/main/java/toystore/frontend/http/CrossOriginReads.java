package toystore.frontend.http;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import java.util.List;
import java.util.Optional;

/**
 * Lets the pages of other sites read a route (CORS). It allows only simple requests without
 * credentials, so a page never reads with the password that its visitor has entered for the store.
 *
 * @param origins the value of the setting {@code http.cors-origins}
 */
public record CrossOriginReads(List<String> origins) {
  public Handler allow(Handler route) {
    if (origins.isEmpty()) {
      return route;
    }
    return (request, response) -> {
      Optional<String> listed =
          request.headers().value(HeaderNames.ORIGIN).filter(origins::contains);
      // An error discards the headers that were set before it, and a page must see a 404 too.
      response.beforeSend(
          () -> {
            // Also without an origin, or a cache would give this response to a listed site.
            response.header(
                HeaderNames.VARY,
                response
                    .headers()
                    .value(HeaderNames.VARY)
                    .map(others -> others + ", Origin")
                    .orElse("Origin"));
            listed.ifPresent(
                origin -> response.header(HeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin));
          });
      route.handle(request, response);
    };
  }
}
