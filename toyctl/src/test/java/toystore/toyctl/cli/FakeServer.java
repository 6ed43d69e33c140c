package toystore.toyctl.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.Json;
import toystore.internal.codec.RecordCodec;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.order.LoggedOrder;
import toystore.protocol.api.Refusal;

/** An HTTP server on the loopback address that passes each request to a handler. */
public final class FakeServer implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** One request. */
  public record Request(
      String method, String path, String query, Map<String, String> headers, byte[] body) {
    public String text() {
      return new String(body, StandardCharsets.UTF_8);
    }

    public long parameter(String name, long absent) {
      for (String pair : query.split("&", -1)) {
        if (pair.startsWith(name + "=")) {
          return Long.parseLong(pair.substring(name.length() + 1));
        }
      }
      return absent;
    }
  }

  /** One answer. The body is sent as JSON. */
  public record Reply(int status, Object body, Map<String, String> headers) {
    public static Reply ok(Object body) {
      return new Reply(200, body, Map.of());
    }

    public static Reply data(Object data) {
      return ok(Map.of("data", data));
    }

    /** Rows of the order log, as a replica stores them. */
    public static Reply orders(List<LoggedOrder> rows) {
      return ok(CborWriter.bytes(out -> out.list(rows, RecordCodec::write)));
    }

    /** A page that another one follows. */
    public static Reply page(Object data, String next) {
      return new Reply(200, Map.of("data", data), Map.of("Link", "</list?after=" + next + ">"));
    }

    /** Status 409 with a reason. */
    public static Reply refused(String message, Refusal refusal) {
      ObjectNode error = Json.mapper().valueToTree(refusal);
      return new Reply(
          409, Map.of("error", error.put("code", 409).put("message", message)), Map.of());
    }

    public static Reply problem(int status, String message) {
      return new Reply(status, new ApiProblem.Body(new ApiProblem(status, message)), Map.of());
    }
  }

  /** Answers requests. */
  @FunctionalInterface
  public interface Handler {
    Reply handle(Request request) throws IOException;
  }

  public FakeServer(int port, Handler handler) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(threads);
    server.createContext("/", exchange -> answer(exchange, handler));
    server.start();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  private static void answer(HttpExchange exchange, Handler handler) throws IOException {
    try (exchange) {
      Map<String, String> headers = new java.util.TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, values.getFirst()));
      String query = exchange.getRequestURI().getQuery();
      Reply reply =
          handler.handle(
              new Request(
                  exchange.getRequestMethod(),
                  exchange.getRequestURI().getRawPath(),
                  query == null ? "" : query,
                  headers,
                  exchange.getRequestBody().readAllBytes()));
      byte[] body = reply.body() instanceof byte[] bytes ? bytes : Json.toJson(reply.body());
      reply.headers.forEach(exchange.getResponseHeaders()::set);
      exchange.sendResponseHeaders(reply.status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
