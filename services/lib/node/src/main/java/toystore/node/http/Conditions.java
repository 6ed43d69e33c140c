package toystore.node.http;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiProblem;

/**
 * Evaluates the conditions of requests (RFC 9110 §13). Conditions on dates are ignored, because the
 * store records no modification dates.
 */
final class Conditions {
  private Conditions() {}

  /**
   * Returns whether the conditions of a request are met. If they are not, this method sends the
   * response, which has status 304 or 412.
   *
   * @param tag the entity tag of the resource with its quotes, or null if the resource has none
   */
  static boolean areMet(ServerRequest request, ServerResponse response, @Nullable String tag) {
    boolean changed =
        request.headers().contains(HeaderNames.IF_MATCH)
            && !matches(request, HeaderNames.IF_MATCH, tag, false);
    boolean known =
        request.headers().contains(HeaderNames.IF_NONE_MATCH)
            && matches(request, HeaderNames.IF_NONE_MATCH, tag, true);
    if (!changed && !known) {
      return true;
    }
    if (!changed && isRead(request)) {
      response.status(Status.NOT_MODIFIED_304).send();
    } else {
      ApiResponses.sendProblem(
          request, response, new ApiProblem(412, "a condition of the request is not met"));
    }
    return false;
  }

  static boolean isRead(ServerRequest request) {
    Method method = request.prologue().method();
    return method.equals(Method.GET) || method.equals(Method.HEAD);
  }

  /**
   * Returns whether the list of entity tags in the given header contains this tag or {@code *}. It
   * is safe to split the list at commas, because no entity tag of the store contains a comma.
   */
  private static boolean matches(
      ServerRequest request, HeaderName name, @Nullable String tag, boolean weak) {
    return ListField.elements(request.headers(), name)
        .map(sent -> weak && sent.startsWith("W/") ? sent.substring("W/".length()) : sent)
        .anyMatch(sent -> sent.equals("*") || sent.equals(tag));
  }
}
