package toystore.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.MessageFrames;
import toystore.node.FreePorts;
import toystore.node.overload.ConnectionLimit;
import toystore.node.overload.MemoryBudget;
import toystore.settings.StoreConfig;

/** Clients that stop during a request or a response, but keep their connections open. */
@Execution(ExecutionMode.SAME_THREAD)
class SlowClientTest {
  private static final Duration SHORT = Duration.ofMillis(400);

  /** Shorter than the time for which a client could send bytes before its head is too long. */
  private static final Duration TRICKLE = Duration.ofSeconds(30);

  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final int MAX_SHORT_BODY = 4;
  private static final int MAX_LONG_BODY = 4 << 20;

  /** Longer than the buffers of the kernel for both ends of a connection. */
  private static final int LONG_RESPONSE = 32 << 20;

  private final StoreConfig config = FreePorts.config();
  private final int port = config.httpPort(config.node("frontend"));
  private final List<Socket> sockets = new ArrayList<>();

  /** The number of requests that a handler is answering now. */
  private final AtomicInteger running = new AtomicInteger();

  private @Nullable NodeServer server;

  private void start(Duration maxIdle) {
    server =
        NodeServer.start(
            config,
            config.node("frontend"),
            new NodeRoutes()
                .post("/short", (request, response) -> receive(request, response, MAX_SHORT_BODY))
                .post("/long", (request, response) -> receive(request, response, MAX_LONG_BODY))
                .get("/unread", (request, response) -> send(request, response, 1))
                .get("/large", (request, response) -> send(request, response, LONG_RESPONSE))
                .serve(
                    TestServers.textMessage("/large"),
                    message -> "x".repeat(MessageFrames.MAX_BYTES / 2)),
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
            () -> NodeServerTest.status("ready"),
            maxIdle);
  }

  private void receive(ServerRequest request, ServerResponse response, int maxBytes) {
    running.incrementAndGet();
    try {
      RequestBody.read(request, maxBytes);
      ApiResponses.sendData(request, response, "received");
    } finally {
      running.decrementAndGet();
    }
  }

  private void send(ServerRequest request, ServerResponse response, int length) {
    running.incrementAndGet();
    try {
      ApiResponses.send(request, response, 200, HeaderValues.CONTENT_TYPE_JSON, new byte[length]);
    } finally {
      running.decrementAndGet();
    }
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    if (server != null) {
      server.close();
    }
  }

  /** Sends bytes on a new connection, which stays open until the end of the test. */
  private Socket send(int port, String bytes) throws IOException {
    Socket socket = NodeServerTest.connect(port);
    sockets.add(socket);
    socket.setSoTimeout((int) DEADLINE.toMillis());
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    return socket;
  }

  private static String firstLine(Socket socket) throws IOException {
    return String.valueOf(
        new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1)).readLine());
  }

  /** Reads until the server closes the connection. */
  private static void awaitEnd(Socket socket) throws IOException {
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
    }
  }

  private static boolean endsSoon(Socket socket) throws IOException {
    socket.setSoTimeout((int) DEADLINE.dividedBy(10).toMillis());
    try {
      awaitEnd(socket);
      return true;
    } catch (SocketTimeoutException _) {
      return false;
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("The server closes the connection of a client that does not finish its request")
  void closesConnectionWithoutWholeRequest() throws IOException {
    List<String> beginnings =
        List.of(
            "",
            "\0toystore mess",
            "\0toystore messages 1\n\0\0\0\2/",
            "POST /long HT",
            "POST /long HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n",
            "POST /long HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{",
            "POST /long HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{",
            "GET /unread HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{");
    start(SHORT);
    for (int listener : List.of(port, config.observePort(config.node("frontend")))) {
      Map<String, Socket> open = new HashMap<>();
      for (String beginning : beginnings) {
        open.put(beginning, send(listener, beginning));
      }
      open.forEach((beginning, socket) ->
          assertThatCode(() -> awaitEnd(socket)).as(beginning).doesNotThrowAnyException());
    }
    await().until(() -> running.get() == 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /unread HTTP/1.1\r\nHost: localhost\r\nX-Endless: ",
        "POST /long HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n",
        "GET /unread HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n",
      })
  @Tag("slow")
  @DisplayName("The server closes the connection of a client that sends one byte after another")
  void closesConnectionOfTricklingClient(String beginning) throws IOException {
    start(SHORT);
    Socket socket = send(port, beginning);
    await()
        .atMost(TRICKLE)
        .pollInterval(SHORT.dividedBy(8))
        .untilAsserted(() ->
            assertThatThrownBy(() -> socket.getOutputStream().write('x'))
                .isInstanceOf(SocketException.class));
  }

  @Test
  @DisplayName("The server closes the connection of a client that does not read its response")
  void closesConnectionWithUnreadResponse() throws IOException {
    start(SHORT);
    Socket socket = send(port, "GET /large HTTP/1.1\r\nHost: localhost\r\n\r\n");
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    await().until(() -> running.get() == 0);
  }

  /** When the client sends a further byte, it notices that the connection is closed. */
  @Test
  @Tag("slow")
  @DisplayName("The server closes the connection of a node that does not read its responses")
  void closesConnectionWithUnreadMessages() throws IOException {
    String message =
        new String(MessageFrames.request("/large", MessageCodec.toCbor("")), ISO_8859_1);
    start(SHORT);
    Socket socket =
        send(port, new String(MessageFrames.preamble(), ISO_8859_1) + message.repeat(64));
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> socket.getOutputStream().write(0))
                .isInstanceOf(SocketException.class));
  }

  @Test
  @Tag("slow")
  @DisplayName("The memory for a long body is released when its connection is closed")
  void closedConnectionReleasesMemory() throws IOException {
    start(SHORT);
    String head =
        "POST /long HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + MAX_LONG_BODY + "\r\n\r\n";
    for (long i = Runtime.getRuntime().maxMemory() / 16 / MAX_LONG_BODY; i >= 0; i--) {
      send(port, head + "x".repeat(MemoryBudget.SHORT_BYTES));
    }
    await()
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(firstLine(send(port, head + "x".repeat(MAX_LONG_BODY)))).contains("200"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "400 | x\r\n",
        "400 | 2\r\n{}x\r\n",
        "413 | ffffffffffffffffff\r\n",
        "413 | 5\r\n12345",
        "413 | 5\r\n12345\r\n",
        "413 | 1\r\n1\r\n4\r\n2345",
      })
  @DisplayName("The server refuses a body before the client sends more")
  void refusesBodyAtOnce(String example) throws IOException {
    start(LONG);
    Socket socket =
        send(
            port,
            "POST /short HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n"
                + example.substring(6));
    assertThat(firstLine(socket)).startsWith("HTTP/1.1 " + example.substring(0, 3));
  }

  @Test
  @Tag("slow")
  @DisplayName("The server closes the connection after a malformed body that no handler reads")
  void closesConnectionAfterMalformedUnreadBody() throws IOException {
    start(LONG);
    Socket socket =
        send(
            port,
            "GET /unread HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n");
    assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
        .startsWith("HTTP/1.1 200");
  }

  @Test
  @DisplayName("Idle connections lock nobody out: the one that has waited longest is closed")
  void idleConnectionsLockNobodyOut() throws IOException {
    start(LONG);
    int observe = config.observePort(config.node("frontend"));
    String request = "GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n";
    Socket oldest = send(observe, request);
    assertThat(firstLine(oldest)).contains("200");

    // The server's wait for the next request can begin long after the client has its response. Only
    // the connections that arrive after that are younger.
    await()
        .pollInSameThread()
        .until(() -> {
          for (int i = 0; i < 4 * ConnectionLimit.OF_OBSERVE_LISTENER; i++) {
            var _ = send(observe, List.of("", "GET /he", request).get(i % 3));
          }
          return endsSoon(oldest);
        });

    assertThat(firstLine(send(observe, request))).contains("200");
  }
}
