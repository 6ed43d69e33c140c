package toystore.node.access;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.http.ServerRequestHeaders;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import java.util.Set;
import toystore.internal.http.ApiException;

/**
 * Prevents cross-site request forgery. In that attack, a page of another web site makes the browser
 * of a signed-in user send a request to the store. The browser sends the request without a CORS
 * preflight, and adds the password that the user has entered for the store. This class refuses
 * these requests.
 */
final class OriginCheck {
  /**
   * The header in which a browser states where a request comes from. Browsers send it only in
   * requests to the local computer and in encrypted requests.
   */
  private static final HeaderName SITE = HeaderNames.create("Sec-Fetch-Site");

  /**
   * The values of {@code Sec-Fetch-Site} that are accepted: a page of this node has sent the
   * request, or the user has sent it directly, without a page.
   */
  private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

  private OriginCheck() {}

  /**
   * Returns a handler that refuses requests that could change data and that a page of another site
   * may have sent. It passes all other requests on.
   */
  static Handler before(Handler handler) {
    return (request, response) -> {
      if (changesData(request) && !isFromOwnPage(request.headers())) {
        throw new ApiException(403, "a page of another web site must not send this request");
      }
      handler.handle(request, response);
    };
  }

  private static boolean changesData(ServerRequest request) {
    Method method = request.prologue().method();
    return !method.equals(Method.GET) && !method.equals(Method.HEAD);
  }

  /**
   * Returns whether the request comes from a page of this node, or from a program that is not a
   * browser.
   */
  private static boolean isFromOwnPage(ServerRequestHeaders headers) {
    return headers
        .value(SITE)
        .map(OWN_SITE::contains)
        .or(() ->
            headers
                .value(HeaderNames.ORIGIN)
                .map(origin -> isOwn(origin, headers.value(HeaderNames.HOST).orElse(""))))
        .orElse(true);
  }

  /**
   * Returns whether the header {@code Origin} refers to the same host and port as the header {@code
   * Host}. An origin is {@code SCHEME://HOST[:PORT]}, or the text "null" if the browser hides it.
   */
  private static boolean isOwn(String origin, String host) {
    int start = origin.indexOf("://");
    return start > 0 && origin.substring(start + 3).equalsIgnoreCase(host);
  }
}
