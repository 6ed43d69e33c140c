package toystore.lab.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiProblem;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The HTTP server of a demo, on the loopback address. It performs the actions of the console, and
 * forwards all other requests to a front end.
 *
 * <p>The demo's store has a second front end, which the console cannot kill. So the console keeps
 * working whichever node the user kills.
 */
final class DemoServer implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(DemoServer.class.getName());
  private static final String ACTIONS = "/actions";
  private static final int MAX_ACTION_BYTES = 1_024;

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final DemoActions actions;
  private final FrontEndProxy frontEnds;
  private final RequestGuard guard;

  /**
   * Starts the server.
   *
   * @param port the port, or 0 for any free port
   * @param frontEnds the URLs of the front ends, the preferred one first
   * @throws IOException if the port is in use
   */
  DemoServer(int port, DemoActions actions, List<String> frontEnds) throws IOException {
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
    this.actions = actions;
    this.frontEnds = new FrontEndProxy(frontEnds, FrontEndProxy.Limits.DEFAULT);
    this.guard = RequestGuard.forPort(server.getAddress().getPort());
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Returns the address of the store's page. */
  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  /**
   * Returns the URL of the console. It contains the secret token that a request needs to perform an
   * action.
   */
  String consoleUrl() {
    return url() + "console#token=" + guard.token();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      try {
        guard.checkPage(exchange.getRequestHeaders());
        if (exchange.getRequestURI().getPath().equals(ACTIONS)) {
          guard.checkToken(exchange.getRequestHeaders());
          answer(exchange, 200, Map.of("data", act(exchange)));
        } else {
          frontEnds.handle(exchange);
        }
      } catch (ActionRefusedException e) {
        refuse(exchange, e.status(), String.valueOf(e.getMessage()));
      } catch (ToyctlException e) {
        refuse(exchange, 500, e.what() + ": " + e.why());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    } catch (IOException e) {
      // Usually the browser has closed the connection.
      LOG.log(Level.DEBUG, "a request to the demo has ended early", e);
    }
  }

  private DemoState act(HttpExchange exchange)
      throws ActionRefusedException, IOException, InterruptedException {
    return switch (exchange.getRequestMethod()) {
      case "GET" -> actions.state();
      case "POST" -> {
        JsonNode request = read(exchange);
        JsonNode node = request.path("node");
        try {
          yield actions.perform(
              node.isString() ? node.stringValue(null) : null,
              request.path("action").stringValue(null));
        } catch (IOException e) {
          throw new ActionRefusedException(500, ErrorText.reason(e));
        }
      }
      default -> throw new ActionRefusedException(405, "this path allows GET, POST");
    };
  }

  private static JsonNode read(HttpExchange exchange) throws ActionRefusedException, IOException {
    byte[] body = exchange.getRequestBody().readNBytes(MAX_ACTION_BYTES);
    try {
      JsonNode request = Json.tree(body);
      if (request.path("action").isString()) {
        return request;
      }
    } catch (IOException _) {
      // The error below also covers a body that is not valid JSON.
    }
    throw new ActionRefusedException(400, "the body must be like {\"node\":…,\"action\":…}");
  }

  private static void refuse(HttpExchange exchange, int status, String message) throws IOException {
    answer(exchange, status, new ApiProblem.Body(new ApiProblem(status, message)));
  }

  private static void answer(HttpExchange exchange, int status, Object body) throws IOException {
    byte[] json = Json.toJson(body);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.sendResponseHeaders(status, json.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(json);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    frontEnds.close();
    threads.shutdownNow();
  }
}
