package toystore.pages.stream;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.http.ServerRequestHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.List;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.node.http.NodeRoutes;

/**
 * Reports a temporary failure (status 429 or 5xx) to a browser as a stream with status 200 that
 * ends at once. An {@code EventSource} reconnects after such a stream, but gives up permanently at
 * any status other than 200 (WHATWG HTML §9.2.2).
 *
 * <p>This applies only to the paths below {@code /streams/}. {@code GET /streams} itself returns
 * the real status, because it serves the store's own web pages, which can handle an error status.
 */
public final class ReopenedStreams implements NodeRoutes.ErrorAnswer {
  private static final HeaderName SITE = HeaderNames.create("Sec-Fetch-Site");

  @Override
  public boolean send(ServerRequest request, ServerResponse response, ApiProblem problem) {
    if ((problem.code() != 429 && problem.code() < 500) || !isFromEventSource(request)) {
      return false;
    }
    byte[] end = SseEvent.of("end", new EventQueue.End("unavailable", problem.message()));
    response.status(Status.OK_200).header(EventStreams.EVENTS).header(EventStreams.NOT_STORED);
    response.send(SseEvent.join(List.of(SseEvent.RETRY_LATER, end)));
    return true;
  }

  /**
   * Returns whether the request appears to come from a browser's {@code EventSource}. Only browsers
   * send the headers {@code Origin} or {@code Sec-Fetch-Site}. Other clients can handle an error
   * status.
   */
  private static boolean isFromEventSource(ServerRequest request) {
    ServerRequestHeaders headers = request.headers();
    return request.prologue().method().equals(Method.GET)
        && request.prologue().uriPath().rawPath().startsWith(ApiPaths.STREAMS + "/")
        && headers.value(HeaderNames.ACCEPT).orElse("").equals(EventStreams.EVENTS.get())
        && (headers.contains(HeaderNames.ORIGIN) || headers.contains(SITE));
  }
}
