package toystore.node.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.http.Data;
import toystore.node.failure.ErrorResponses;
import toystore.node.failure.OverloadedException;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.MemoryBudget;

/** Sends responses in the format of the API. */
public final class ApiResponses {
  private static final Header JSON = HeaderValues.CONTENT_TYPE_JSON;

  private static final String NO_MEMORY = "too many long answers are being sent";

  private ApiResponses() {}

  /** Sends a successful response of the public API. */
  public static void sendData(ServerRequest request, ServerResponse response, Object data) {
    sendJson(request, response, new Data<>(data));
  }

  /**
   * Sends a response like {@link #sendData}, but reserves its memory in {@link
   * MemoryBudget#SENDING} while it is sent. Use this for large data. Otherwise, clients that never
   * read their responses could fill the heap.
   */
  public static void sendLargeData(ServerRequest request, ServerResponse response, Object data) {
    sendLarge(request, response, Json.toJson(new Data<>(data)));
  }

  /** Like {@link #sendLargeData}, for a body that is already encoded. */
  public static void sendLarge(ServerRequest request, ServerResponse response, byte[] json) {
    int reserved = MemoryBudget.SENDING.capped(json.length);
    if (!MemoryBudget.SENDING.tryReserve(reserved)) {
      throw new OverloadedException(
          NO_MEMORY + (Conditions.isRead(request) ? "" : "; a write may have happened"));
    }
    try {
      sendEncoded(request, response, json);
    } finally {
      MemoryBudget.SENDING.release(reserved);
    }
  }

  public static void sendJson(ServerRequest request, ServerResponse response, Object body) {
    sendEncoded(request, response, Json.toJson(body));
  }

  /** Sends a successful response whose body is already encoded as JSON. */
  public static void sendEncoded(ServerRequest request, ServerResponse response, byte[] json) {
    send(request, response, 200, JSON, json);
  }

  /**
   * Sends a response like {@link #sendLarge}, and adds an {@code ETag} that is computed from the
   * body, for conditional requests.
   */
  public static void sendTagged(ServerRequest request, ServerResponse response, byte[] json) {
    response.header(HeaderNames.ETAG, ContentTag.of(json));
    sendLarge(request, response, json);
  }

  /**
   * Streams a list that is too long to be encoded in memory, as the field {@code data}. The caller
   * must reserve the memory for the list and set the {@code ETag}. The list is encoded twice. The
   * first pass only computes {@code Content-Length}, which is needed because HTTP/1.0 has no
   * chunked encoding.
   */
  public static <T> void sendList(
      ServerRequest request, ServerResponse response, List<T> items, Function<T, ?> view)
      throws IOException {
    if (!meetsConditions(request, response)) {
      return;
    }
    LongList<T> list = new LongList<>(items, view);
    response.header(JSON);
    response.contentLength(list.length());
    closeIfCrowded(response);
    if (Method.HEAD.equals(request.prologue().method())) {
      response.send();
      return;
    }
    try (OutputStream out = response.outputStream()) {
      list.writeTo(out);
    } catch (IOException | RuntimeException e) {
      // Usually the client has closed the connection. An error response is no longer possible.
      throw new CloseConnectionException("a list has ended early", e);
    }
  }

  public static void sendProblem(
      ServerRequest request, ServerResponse response, ApiProblem problem) {
    sendProblem(request, response, problem, null);
  }

  static void sendProblem(
      ServerRequest request,
      ServerResponse response,
      ApiProblem problem,
      @Nullable Throwable error) {
    byte[] body =
        ErrorResponses.withRefusal(
            ErrorFormat.encode(problem, error, request.headers(), response.headers()), error);
    // Reserve memory only for the refusal of a sale. Its body can list every line of a basket, and
    // so be much longer than the request. The body of any other error is about as long as its
    // request.
    int reserved = error instanceof ApiException e && e.refusal() != null ? body.length : 0;
    if (!MemoryBudget.SENDING.tryReserve(reserved)) {
      sendProblem(request, response, new ApiProblem(503, NO_MEMORY));
      return;
    }
    try {
      sendBody(request, response, problem.code(), body);
    } finally {
      MemoryBudget.SENDING.release(reserved);
    }
  }

  public static void send(
      ServerRequest request, ServerResponse response, int status, Header type, byte[] body) {
    if (status == 200 && Conditions.isRead(request) && !meetsConditions(request, response)) {
      return;
    }
    response.header(type);
    sendBody(request, response, status, body);
  }

  private static boolean meetsConditions(ServerRequest request, ServerResponse response) {
    return Conditions.areMet(
        request, response, response.headers().value(HeaderNames.ETAG).orElse(null));
  }

  private static void closeIfCrowded(ServerResponse response) {
    if (ConnectionState.current().shouldMakeRoom()) {
      response.header(HeaderValues.CONNECTION_CLOSE);
    }
  }

  private static void sendBody(
      ServerRequest request, ServerResponse response, int status, byte[] body) {
    response.status(Status.create(status));
    if (status == Status.GONE_410.code()) {
      // Chromium would cache status 410 for ever, but the name of a retired product can come into
      // use again.
      response.header(HeaderNames.CACHE_CONTROL, "no-store");
    }
    closeIfCrowded(response);
    if (Method.HEAD.equals(request.prologue().method())) {
      response.contentLength(body.length);
      response.send();
    } else {
      response.send(body);
    }
  }

  /** Answers an OPTIONS request with the methods that are allowed. */
  static void sendOptions(ServerResponse response, String allowed) {
    response.status(Status.OK_200).header(HeaderNames.ALLOW, allowed).send();
  }
}
