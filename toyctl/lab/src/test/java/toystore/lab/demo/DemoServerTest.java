package toystore.lab.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import toystore.lab.faults.PauseFault;
import toystore.lab.faults.StoreProcesses;

/** Tests the HTTP interface of a demo whose nodes are sleeping processes. */
@EnabledOnOs(OS.LINUX)
class DemoServerTest {
  private final SleepingNodes nodes = new SleepingNodes();
  private final HttpClient http = HttpClient.newHttpClient();
  private final CountDownLatch readerHasFirstEvent = new CountDownLatch(1);
  private HttpServer frontEnd = startFrontEnd();
  private DemoServer server = startServer();

  /** Nodes that do nothing. */
  private static final class SleepingNodes implements StoreProcesses {
    private final Map<String, Process> running = new HashMap<>();

    @Override
    public synchronized ProcessHandle process(String node) throws IOException {
      Process process = running.get(node);
      if (process == null) {
        throw new IOException(node + " is not running");
      }
      return process.toHandle();
    }

    @Override
    public synchronized boolean isRunning(String node) {
      return running.containsKey(node);
    }

    @Override
    public boolean listens(String node) {
      return isRunning(node);
    }

    @Override
    public synchronized void kill(Iterable<String> names) throws InterruptedException {
      for (String name : names) {
        Process process = running.remove(name);
        if (process != null) {
          process.destroyForcibly().waitFor();
        }
      }
    }

    @Override
    public synchronized void start(Iterable<String> names) throws IOException {
      for (String name : names) {
        running.put(name, new ProcessBuilder("sleep", "60").start());
      }
    }
  }

  private HttpServer startFrontEnd() {
    try {
      HttpServer fake =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      fake.createContext(
          "/products",
          exchange -> {
            try (exchange) {
              byte[] body = exchange.getRequestURI().toString().getBytes(UTF_8);
              exchange.getResponseHeaders().set("ETag", "\"17\"");
              exchange.sendResponseHeaders(200, body.length);
              exchange.getResponseBody().write(body);
            }
          });
      fake.createContext(
          "/streams",
          exchange -> {
            try (exchange) {
              exchange.sendResponseHeaders(200, 0);
              OutputStream out = exchange.getResponseBody();
              out.write("first\n".getBytes(UTF_8));
              out.flush();
              // The second event is sent only after the first one has reached the reader.
              if (readerHasFirstEvent.await(60, TimeUnit.SECONDS)) {
                out.write("second\n".getBytes(UTF_8));
              }
            } catch (InterruptedException _) {
              Thread.currentThread().interrupt();
            }
          });
      fake.start();
      return fake;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private DemoServer startServer() {
    try {
      String frontEndUrl = "http://127.0.0.1:" + frontEnd.getAddress().getPort();
      List<String> names = List.of("order-3", "order-1", "frontend-2");
      NodeFaults faults =
          new NodeFaults(nodes, node -> new PauseFault(nodes, node), names, Set.of("frontend-2"));
      DemoLoad load = new DemoLoad(List.of(frontEndUrl), List.of("Tux"), 1);
      return new DemoServer(
          0, new DemoActions(faults, load, false), List.of("http://127.0.0.1:1", frontEndUrl));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @BeforeEach
  void startNodes() throws IOException {
    nodes.start(List.of("order-3", "order-1", "frontend-2"));
  }

  @AfterEach
  void stop() throws InterruptedException {
    server.close();
    frontEnd.stop(0);
    nodes.kill(List.of("order-3", "order-1", "frontend-2"));
    http.shutdownNow();
  }

  private String token() {
    return server.consoleUrl().replaceFirst(".*#token=", "");
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(server.url()).resolve(path));
  }

  private HttpResponse<String> act(String node, String action)
      throws IOException, InterruptedException {
    String body =
        node.isEmpty()
            ? "{\"action\":\"" + action + "\"}"
            : "{\"node\":\"" + node + "\",\"action\":\"" + action + "\"}";
    return send(
        to("/actions")
            .header("Authorization", "Bearer " + token())
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  @Test
  @DisplayName("Nodes are paused, killed and restarted, and only possible actions are offered")
  void actionsChangeNodes() throws IOException, InterruptedException {
    assertThat(act("order-3", "pause").body())
        .contains("\"message\":\"paused order-3\"", "\"condition\":\"paused\"", "\"resume\"");
    assertThat(act("order-3", "pause").statusCode()).isEqualTo(409);
    assertThat(act("order-3", "kill").body()).contains("\"condition\":\"killed\"", "\"restart\"");
    assertThat(act("order-3", "restart").body()).contains("order-3 starts");
    assertThat(act("order-1", "cut-off").body()).contains("cut off order-1", "\"reconnect\"");
    assertThat(act("order-1", "reconnect").statusCode()).isEqualTo(200);
    assertThat(act("frontend-2", "kill").body()).contains("serves this console");
    assertThat(act("order-9", "kill").statusCode()).isEqualTo(404);
    assertThat(act("", "keep").body()).contains("the data are kept", "\"discard\"");
    assertThat(act("", "load-start").body()).contains("1 purchases/s", "\"load-stop\"");
    assertThat(act("", "load-stop").body()).contains("no load");
    assertThat(act("", "fly").statusCode()).isEqualTo(404);
  }

  @Test
  @DisplayName("After the end of a demo, no node starts")
  void noNodeStartsAfterTheEnd() throws Exception {
    CountDownLatch starts = new CountDownLatch(1);
    AtomicBoolean stillStarts = new AtomicBoolean();
    StoreProcesses slow =
        new StoreProcesses() {
          @Override
          public ProcessHandle process(String node) throws IOException {
            throw new IOException(node + " is not running");
          }

          @Override
          public boolean isRunning(String node) {
            return false;
          }

          @Override
          public boolean listens(String node) {
            return isRunning(node);
          }

          @Override
          public void kill(Iterable<String> names) {}

          @Override
          public void start(Iterable<String> names) throws InterruptedException {
            stillStarts.set(true);
            starts.countDown();
            try {
              Thread.sleep(Duration.ofMinutes(1));
            } finally {
              stillStarts.set(false);
            }
          }
        };
    NodeFaults faults =
        new NodeFaults(slow, node -> new PauseFault(slow, node), List.of("order-3"), Set.of());
    assertThat(faults.perform("order-3", "restart")).isEqualTo("order-3 starts");
    assertThat(starts.await(60, TimeUnit.SECONDS)).isTrue();

    faults.end();

    assertThat(stillStarts).isFalse();
    assertThatThrownBy(() -> faults.perform("order-3", "restart"))
        .isInstanceOf(ActionRefusedException.class)
        .hasMessage("the demo ends");
  }

  @Test
  @DisplayName("Without the token, nobody reads or performs actions")
  void tokenIsRequired() throws IOException, InterruptedException {
    assertThat(send(to("/actions")).statusCode()).isEqualTo(403);
    assertThat(send(to("/actions").header("Authorization", "Bearer x")).statusCode())
        .isEqualTo(403);
    assertThat(send(to("/actions").header("Authorization", "Bearer " + token())).statusCode())
        .isEqualTo(200);
    assertThat(token()).matches("[A-Za-z0-9_-]{32}");
  }

  @Test
  @DisplayName("Requests of other pages are refused, even if they know the token")
  void otherPagesAreRefused() throws IOException, InterruptedException {
    assertThat(
            send(to("/actions")
                    .header("Authorization", "Bearer " + token())
                    .header("Origin", "http://example.org"))
                .statusCode())
        .isEqualTo(403);
    assertThat(send(to("/products").header("Origin", "null")).statusCode()).isEqualTo(403);
    // The JDK's client does not allow another Host header.
    try (Socket socket =
        new Socket(InetAddress.ofLiteral("127.0.0.1"), URI.create(server.url()).getPort())) {
      socket
          .getOutputStream()
          .write(
              ("GET /actions HTTP/1.1\r\nHost: example.org\r\nAuthorization: Bearer "
                      + token()
                      + "\r\nConnection: close\r\n\r\n")
                  .getBytes(UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 403");
    }
  }

  @Test
  @DisplayName("All other requests reach the first front end that runs")
  void otherRequestsReachAFrontEnd() throws IOException, InterruptedException {
    HttpResponse<String> products = send(to("/products?limit=5"));
    assertThat(products.body()).isEqualTo("/products?limit=5");
    assertThat(products.headers().firstValue("ETag")).contains("\"17\"");

    frontEnd.stop(0);
    HttpResponse<String> none = send(to("/products"));
    assertThat(none.statusCode()).isEqualTo(502);
    assertThat(none.body()).contains("no front end answers");
  }

  @Test
  @DisplayName("Each event of a live stream is passed on at once")
  void eventsArePassedOnAtOnce() throws IOException, InterruptedException {
    try (BufferedReader events =
        new BufferedReader(
            new InputStreamReader(
                http.send(to("/streams").build(), HttpResponse.BodyHandlers.ofInputStream()).body(),
                UTF_8))) {
      assertThat(events.readLine()).isEqualTo("first");
      readerHasFirstEvent.countDown();
      assertThat(events.readLine()).isEqualTo("second");
    }
  }
}
