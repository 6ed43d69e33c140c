package toystore.node.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import org.jspecify.annotations.Nullable;
import toystore.node.failure.ErrorResponses;
import toystore.node.failure.OverloadedException;
import toystore.node.limit.MemoryBudget;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.codec.Json;
import toystore.protocol.message.MessageCodec;

/** Sends responses in the format of the API. */
public final class ApiResponses {
  private static final Header JSON = HeaderValues.CONTENT_TYPE_JSON;
  private static final Header CBOR =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/cbor");

  private ApiResponses() {}

  /** The format of every successful response of the public API: {@code {"data":…}}. */
  public record Data(Object data) {}

  /** Sends a successful response of the public API. */
  public static void sendData(ServerRequest request, ServerResponse response, Object data) {
    sendJson(request, response, new Data(data));
  }

  /** Like {@link #sendData}, for data with which clients that do not read could fill the heap. */
  public static void sendLargeData(ServerRequest request, ServerResponse response, Object data) {
    byte[] json = Json.toJson(new Data(data));
    int reserved = json.length > MemoryBudget.SHORT_BYTES ? json.length : 0;
    if (!MemoryBudget.tryReserve(reserved)) {
      throw new OverloadedException(
          "too many long answers are being sent; a write may have happened");
    }
    try {
      sendEncoded(request, response, json);
    } finally {
      MemoryBudget.release(reserved);
    }
  }

  public static void sendJson(ServerRequest request, ServerResponse response, Object body) {
    sendEncoded(request, response, Json.toJson(body));
  }

  /** Sends a successful response whose body is already encoded as JSON. */
  public static void sendEncoded(ServerRequest request, ServerResponse response, byte[] json) {
    send(request, response, 200, JSON, json);
  }

  /** Like {@link #sendEncoded}, with a tag of the content for conditional requests. */
  public static void sendTagged(ServerRequest request, ServerResponse response, byte[] json) {
    response.header(HeaderNames.ETAG, ContentTag.of(json));
    sendEncoded(request, response, json);
  }

  /** Sends a successful response to another node, with a body in CBOR. */
  public static void sendMessage(ServerRequest request, ServerResponse response, Object body) {
    send(request, response, 200, CBOR, MessageCodec.toCbor(body));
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
    byte[] body = ErrorFormat.encode(problem, request.headers(), response.headers());
    sendBody(request, response, problem.code(), ErrorResponses.withRefusal(body, error));
  }

  public static void send(
      ServerRequest request, ServerResponse response, int status, Header type, byte[] body) {
    if (status == 200
        && Conditions.isRead(request)
        && !Conditions.areMet(
            request, response, response.headers().value(HeaderNames.ETAG).orElse(null))) {
      return;
    }
    response.header(type);
    sendBody(request, response, status, body);
  }

  private static void sendBody(
      ServerRequest request, ServerResponse response, int status, byte[] body) {
    response.status(Status.create(status));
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
