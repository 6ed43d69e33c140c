package toystore.node.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoding;
import toystore.internal.call.Parameters;
import toystore.internal.http.ApiException;
import toystore.internal.text.FailureText;
import toystore.node.rpc.CallContext;
import toystore.node.rpc.CallServer;

/**
 * Passes the HTTP requests for one method and path to the {@link CallServer}. Usually only one
 * {@link Call} is declared for a method and path. If there are several, a fixed query in their
 * declarations distinguishes them, such as {@code ?view=stored}.
 */
final class HttpCalls implements Handler {
  private static final int MAX_BODY_BYTES = 1 << 18;

  private final CallServer server;

  /**
   * The calls at this path, in the order in which they are tried. Calls with a fixed query come
   * first, because a call without a fixed query matches every request.
   */
  private final Deque<CallServer.Served<?, ?>> calls = new ArrayDeque<>();

  HttpCalls(CallServer server) {
    this.server = server;
  }

  void add(CallServer.Served<?, ?> served) {
    if (served.call().path().contains("?")) {
      calls.addFirst(served);
    } else {
      calls.addLast(served);
    }
  }

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws Exception {
    for (CallServer.Served<?, ?> served : calls) {
      if (hasFixedQuery(request, served.call().path())) {
        answer(served, request, response);
        return;
      }
    }
    throw ApiException.badRequest("this path needs a query");
  }

  private static boolean hasFixedQuery(ServerRequest request, String path) {
    int query = path.indexOf('?');
    if (query < 0) {
      return true;
    }
    List<String> parameter = List.of(path.substring(query + 1).split("=", 2));
    String value = RequestParameters.text(request, parameter.getFirst());
    return value != null && (parameter.size() == 1 || value.equals(parameter.getLast()));
  }

  private <Q> void answer(
      CallServer.Served<Q, ?> served, ServerRequest request, ServerResponse response)
      throws Exception {
    CallContext context =
        CallContext.alone(request.query().contains(CallRequest.IF_CHEAP), () -> presented(request));
    byte[] answer = server.answer(served, read(served.call(), request), context);
    Header type =
        HeaderValues.create(HeaderNames.CONTENT_TYPE, served.call().answer().contentType());
    try {
      ApiResponses.send(request, response, 200, type, answer);
    } finally {
      context.replied();
    }
  }

  private static <Q> Q read(Call<Q, ?> call, ServerRequest request) {
    try {
      return switch (call.request()) {
        case Encoding<Q> body -> body.read(RequestBody.readJson(request, MAX_BODY_BYTES));
        case Parameters<Q> address ->
            address.read(name ->
                request.path().pathParameters().contains(name)
                    ? request.path().pathParameters().get(name)
                    : RequestParameters.text(request, name));
      };
    } catch (IOException e) {
      throw new ApiException(400, "the body is invalid: " + FailureText.reason(e), e);
    }
  }

  private static @Nullable X509Certificate presented(ServerRequest request) {
    return request
        .localPeer()
        .tlsCertificates()
        .map(chain -> (X509Certificate) chain[0])
        .orElse(null);
  }
}
