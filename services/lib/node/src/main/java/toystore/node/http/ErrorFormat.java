package toystore.node.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.RequestIds;
import toystore.node.failure.UnknownOutcome;

/**
 * Chooses the format of error responses, and encodes them. A client that lists {@code
 * application/problem+json} in its {@code Accept} header gets the format of RFC 9457. All other
 * clients get an {@link ApiProblem.Body}.
 */
final class ErrorFormat {
  static final HeaderName ID = HeaderNames.create(ApiPaths.REQUEST_ID);
  private static final String PROBLEM_JSON = "application/problem+json";
  private static final Header PROBLEM =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, PROBLEM_JSON);
  private static final Header RETRY_SOON = HeaderValues.createCached(HeaderNames.RETRY_AFTER, "1");
  private static final Header BY_ACCEPT = HeaderValues.createCached(HeaderNames.VARY, "Accept");

  private ErrorFormat() {}

  /**
   * Echoes the id of a request in the headers of its response if the client has sent an id. If the
   * client has sent no id, a successful response has no id either. A generated id would be useless
   * there, because no entry in the node's log file would contain it.
   */
  static void repeatId(Headers request, ServerResponseHeaders response) {
    if (request.contains(ID)) {
      var _ = id(request, response);
    }
  }

  /**
   * Returns the id of a request, and adds it to the headers of the response. Creates an id if the
   * client has not chosen a valid one.
   */
  static String id(Headers request, ServerResponseHeaders response) {
    if (response.contains(ID)) {
      return response.get(ID).get();
    }
    List<String> sent = request.all(ID, List::of);
    String id =
        sent.size() == 1 && RequestIds.isValid(sent.getFirst())
            ? sent.getFirst()
            : RequestIds.create();
    response.set(ID, id);
    return id;
  }

  /** Returns the body of an error response, and sets the headers that belong to it. */
  static byte[] encode(
      ApiProblem problem,
      @Nullable Throwable error,
      Headers request,
      ServerResponseHeaders response) {
    String id = id(request, response);
    response.set(BY_ACCEPT);
    ApiProblem unrepeatable = UnknownOutcome.withoutKey(error, request);
    if (unrepeatable != null) {
      problem = unrepeatable;
    } else if (problem.code() == 503 || problem.code() == 429) {
      response.setIfAbsent(RETRY_SOON);
    }
    if (ListField.lists(request, HeaderNames.ACCEPT, PROBLEM_JSON)) {
      response.set(PROBLEM);
      String title = Status.create(problem.code()).reasonPhrase();
      return Json.toJson(new ApiProblem.Details(problem, title, id));
    }
    response.set(HeaderValues.CONTENT_TYPE_JSON);
    return Json.toJson(new ApiProblem.Body(problem, id));
  }
}
