package toystore.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.client.StoreAccess;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Credentials;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.EncryptedSockets;
import toystore.db.log.tls.PeerRole;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.message.TokenMessages;
import toystore.node.access.Access;
import toystore.node.access.IdentifiedClient;
import toystore.node.access.TokenRegistry;
import toystore.runtime.authority.CertificateAuthority;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.authority.TokenRole;
import toystore.runtime.call.OwnCertificate;
import toystore.settings.StoreConfig;
import toystore.tests.support.ports.TestPorts;

/** The listener of a front end that has a certificate, with limits for each client. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class EncryptedListenerTest {
  private static final AtomicLong NANOS = new AtomicLong();

  /** Long enough for the first handshake on a busy machine. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(4);

  private static final int TIMEOUT_MS = 60_000;
  private static final int REQUESTS = 5;
  private static final int CONNECTIONS = 1;

  /** Longer than the buffers of the kernel for both ends of a connection. */
  private static final int LONG_RESPONSE = 32 << 20;

  /** The number of long responses that are being sent now. */
  private static final AtomicInteger running = new AtomicInteger();

  @TempDir private static Path directory = Path.of("");

  private static StoreConfig config = StoreConfig.load(null);
  private static SSLContext original;
  private static SSLContext client;
  private static NodeServer server;

  @BeforeAll
  static void start() throws Exception {
    original = SSLContext.getDefault();
    CertificateFiles files = new CertificateFiles(directory);
    CertificateAuthority authority = new CertificateAuthority(files, "toy-store");
    authority.create();
    authority.issue(PeerRole.FRONTEND, "frontend", List.of("127.0.0.1"), Duration.ofDays(1));
    config =
        StoreConfig.loadOnly(
                Files.writeString(
                    directory.resolve("settings.yaml"),
                    """
                    security:
                      certificates: '%s'
                      anonymous: read
                      requests-per-client: %d
                      connections-per-client: %d
                    """
                        .formatted(directory.toAbsolutePath(), REQUESTS, CONNECTIONS)))
            .withPortBase(TestPorts.storeBase());
    ProcessCertificate own = OwnCertificate.use(config, "frontend");
    assertThat(own).isNotNull();
    client = SSLContext.getInstance(ProcessCertificate.PROTOCOL);
    client.init(new KeyManager[0], new TrustManager[] {own.trustManager(peer -> true)}, null);

    TokenRegistry tokens =
        new TokenRegistry(new TokenFile(new CertificateFiles(directory).tokens()), NANOS::get);
    tokens.accept(tokens.poll("frontend"), new TokenMessages.Answer("", null), 0);
    server =
        NodeServer.start(
            config,
            config.node("frontend"),
            new NodeRoutes()
                .accept(tokens)
                .get(
                    Access.READ,
                    "/products",
                    (request, response) -> ApiResponses.sendData(request, response, "all"))
                .get(Access.READ, "/large", EncryptedListenerTest::sendLarge)
                .post(
                    "/user",
                    (request, response) ->
                        ApiResponses.sendData(
                            request,
                            response,
                            Objects.requireNonNull(IdentifiedClient.current(), "the client")
                                .name())),
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
            () -> NodeServerTest.status("ready"),
            MAX_IDLE);
  }

  @AfterAll
  static void stop() {
    server.close();
    SSLContext.setDefault(original);
  }

  private static void sendLarge(ServerRequest request, ServerResponse response) {
    running.incrementAndGet();
    try {
      ApiResponses.send(
          request, response, 200, HeaderValues.CONTENT_TYPE_JSON, new byte[LONG_RESPONSE]);
    } finally {
      running.decrementAndGet();
    }
  }

  private static int port() {
    return config.httpPort(config.node("frontend"));
  }

  @Test
  @DisplayName("The server closes the connection of a client that does not finish the handshake")
  void slowHandshakeEnds() throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (String beginning : List.of("", "\u0016\u0003\u0001\u0001")) {
        for (int port : List.of(port(), config.observePort(config.node("frontend")))) {
          Socket socket = NodeServerTest.connect(port);
          sockets.add(socket);
          socket.setSoTimeout(TIMEOUT_MS);
          socket.getOutputStream().write(beginning.getBytes(ISO_8859_1));
        }
      }
      for (Socket socket : sockets) {
        assertThat(untilEnd(socket)).hasSizeLessThan(100);
      }
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /** Reads until the server closes the connection. */
  private static byte[] untilEnd(Socket socket) throws IOException {
    try {
      return socket.getInputStream().readAllBytes();
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
      return new byte[0];
    }
  }

  /**
   * Sends requests on a new connection.
   *
   * @return the beginning of the answers, until they contain {@code wanted}; all answers if they do
   *     not contain it
   */
  private static String send(Socket socket, int requests, String wanted) throws IOException {
    StringBuilder answers = new StringBuilder();
    try {
      Socket encrypted = EncryptedSockets.toHost(client, socket, "127.0.0.1", port(), TIMEOUT_MS);
      encrypted
          .getOutputStream()
          .write("GET /products HTTP/1.1\r\nHost: x\r\n\r\n".repeat(requests).getBytes(ISO_8859_1));
      byte[] buffer = new byte[1 << 10];
      while (answers.indexOf(wanted) < 0) {
        int read = encrypted.getInputStream().read(buffer);
        if (read < 0) {
          return answers.toString();
        }
        answers.append(new String(buffer, 0, read, ISO_8859_1));
      }
    } catch (IOException _) {
      // The server has closed the connection.
    }
    return answers.toString();
  }

  @Test
  @DisplayName("A client with too many requests gets status 429")
  void requestsAreLimited() throws IOException {
    try (Socket socket = NodeServerTest.connect(port())) {
      assertThat(send(socket, 100 * REQUESTS, "HTTP/1.1 429"))
          .startsWith("HTTP/1.1 200")
          .contains("HTTP/1.1 429");
    }
  }

  @Test
  @DisplayName("The server closes an idle connection")
  void idleConnectionEnds() throws IOException {
    try (Socket socket = NodeServerTest.connect(port())) {
      socket.setSoTimeout(TIMEOUT_MS);
      assertThat(send(socket, 1, "\r\n")).startsWith("HTTP/1.1 ");
      assertThat(untilEnd(socket)).hasSizeLessThan(1_000);
    }
  }

  @Test
  @DisplayName("The server closes the connections of a client that has too many")
  void connectionsAreLimited() throws IOException {
    List<Socket> open = new ArrayList<>();
    try {
      // The server also closes idle connections, so it may need more than one attempt to have too
      // many of them at a time.
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> {
            Socket socket = NodeServerTest.connect(port());
            open.add(socket);
            return send(socket, 1, "\r\n").isEmpty();
          });
      assertThat(open).hasSizeGreaterThan(CONNECTIONS);
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  /** Sends a request until the limits for each client permit it, and returns the answer. */
  private static String answer(SSLContext context, String head) {
    return await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> exchange(context, head),
            answer -> !answer.isEmpty() && !answer.startsWith("HTTP/1.1 429"));
  }

  private static String exchange(SSLContext context, String head) throws IOException {
    try (Socket socket = NodeServerTest.connect(port())) {
      Socket encrypted = EncryptedSockets.toHost(context, socket, "127.0.0.1", port(), TIMEOUT_MS);
      encrypted
          .getOutputStream()
          .write((head + "Host: x\r\nConnection: close\r\n\r\n").getBytes(ISO_8859_1));
      return new String(encrypted.getInputStream().readAllBytes(), ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }

  @Test
  @DisplayName("The server closes the connection of a client that does not read its response")
  void unreadResponseEnds() throws IOException {
    List<Socket> open = new ArrayList<>();
    try {
      await()
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> {
            Socket socket = NodeServerTest.connect(port());
            open.add(socket);
            Socket encrypted =
                EncryptedSockets.toHost(client, socket, "127.0.0.1", port(), TIMEOUT_MS);
            encrypted
                .getOutputStream()
                .write("GET /large HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(ISO_8859_1));
            boolean sending = encrypted.getInputStream().read() == 'H' && running.get() > 0;
            if (!sending) {
              socket.close();
            }
            return sending;
          });

      await().untilAsserted(() -> assertThat(running).hasValue(0));
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  @Test
  @DisplayName("A route knows the name of a client with a token, and no node may change data")
  void clientsHaveNames() throws Exception {
    CertificateFiles files = new CertificateFiles(directory);
    String secret =
        Objects.requireNonNull(
            new TokenFile(files.tokens()).add("eve", TokenRole.OPERATE, "2026-12-24"));
    NANOS.set(Duration.ofSeconds(1).toNanos());
    String address = config.url(config.node("frontend"));
    String user = "POST /user HTTP/1.1\r\n";

    assertThat(answer(client, user))
        .startsWith("HTTP/1.1 401 ")
        .contains("toyctl token create")
        .containsIgnoringCase("\r\nWWW-Authenticate: Basic realm=\"toystore\"\r\n")
        .containsIgnoringCase("\r\nWWW-Authenticate: Bearer\r\n");
    assertThat(answer(SSLContext.getDefault(), "GET /products HTTP/1.1\r\n")).contains(" 200 ");
    assertThat(answer(SSLContext.getDefault(), user)).startsWith("HTTP/1.1 403 ");

    StoreAccess access = new StoreAccess(files.authority(), secret);
    try (ApiHttpClient http = new ApiHttpClient(new Credentials(files.authority(), secret))) {
      await()
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(
              () -> http.post(address + "/user", new byte[0], null, Duration.ofSeconds(10)).body(),
              body -> new String(body, ISO_8859_1).equals("{\"data\":\"eve\"}"));
    }
    assertThatThrownBy(() -> new ToyStore(List.of("http://127.0.0.1:1"), MAX_IDLE, access).close())
        .hasMessageContaining("https://");
  }

  @Test
  @DisplayName("A shop's own SSLContext decides whom its client trusts")
  void clientUsesTheShopsContext() throws Exception {
    List<String> address = List.of(config.url(config.node("frontend")));
    SSLContext distrusting = SSLContext.getInstance("TLS");
    distrusting.init(null, null, null);

    try (ToyStore trusts =
            new ToyStore(address, Duration.ofMinutes(1), new StoreAccess(client, null));
        ToyStore refuses =
            new ToyStore(address, Duration.ofMinutes(1), new StoreAccess(distrusting, null))) {
      assertThatThrownBy(() -> trusts.buy("Tux", 1))
          .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.requestId()).isNotNull());
      assertThatThrownBy(() -> refuses.buy("Tux", 1))
          .hasCauseInstanceOf(SSLHandshakeException.class);
    }
  }
}
