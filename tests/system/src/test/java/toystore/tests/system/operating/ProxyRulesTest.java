package toystore.tests.system.operating;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.codec.Json;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.operating.ManualProxy.Way;

/** Checks the manual's list of what any proxy must do, with each proxy that it configures. */
@LongSuite.Browsers
@ResourceLock(ToyctlInTest.CERTIFICATE)
class ProxyRulesTest {
  /** Debian's Caddy, and the newer one that {@code .ci/run long} installs. */
  static final List<String> PROXIES =
      List.of("/usr/bin/caddy", "/opt/caddy/bin/caddy", ManualProxy.NGINX);

  static final List<Arguments> SETUPS =
      PROXIES.stream()
          .flatMap(program -> Stream.of(Way.values()).map(way -> Arguments.of(program, way)))
          .toList();

  /** The setups that hold a crowd back, and reach a server that a test can play. */
  static final List<Arguments> HOLDING_SETUPS =
      PROXIES.stream()
          .filter(program -> !program.equals(ManualProxy.NGINX))
          .map(program -> Arguments.of(program, Way.TLS))
          .toList();

  /** How many new buyers such a proxy lets reach the store at a time. */
  private static final int PLACES = 256;

  /** More than such a proxy opens for one kind of request. */
  private static final int MANY = 300;

  private static final String PURCHASE = "{\"name\":\"Tux\",\"quantity\":1}";

  @AutoClose private static TestStore store;
  private static Path certificates;
  private static String token;

  private final List<Socket> sockets = new ArrayList<>();
  private ManualProxy proxy;

  @BeforeAll
  static void startStore() throws IOException {
    store = TestStore.prepare();
    certificates = store.directory().resolve("certificates");
    Files.writeString(
        store.directory().resolve("store.yaml"),
        "security: {certificates: '%s', proxy-sockets: '%s', proxy-user: '%s'}"
            .formatted(certificates, socket().getParent(), System.getProperty("user.name")));
    toyctl("certs init");
    toyctl("certs issue frontend --host " + ManualProxy.SITE);
    token = toyctl("token create shop --role sell").strip();
    toyctl("up --skip-cache");
  }

  @BeforeEach
  void prepare() throws IOException {
    proxy = new ManualProxy(certificates);
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private static String toyctl(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.add("--config=" + store.directory().resolve("store.yaml"));
    return store.toyctl().succeeds(words.toArray(String[]::new)).out();
  }

  private static Path socket() {
    return store.directory().resolve("proxy/frontend.sock");
  }

  private void start(String program, Way way) throws IOException {
    proxy.start(program, way, way == Way.SOCKET ? socket().toString() : store.frontEnd(1));
  }

  private void startWithoutStore(String program, Way way) throws IOException {
    proxy.start(
        program,
        way,
        way == Way.SOCKET ? socket() + "-gone" : "https://127.0.0.1:" + TestPorts.next());
  }

  private String origin() {
    return "http://127.0.0.1:" + proxy.plainPort;
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(origin() + path))
        .header("Authorization", "Bearer " + token);
  }

  private HttpRequest.Builder post(String path, String body) {
    return request(path)
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", UUID.randomUUID().toString())
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private static JsonNode data(HttpRequest.Builder request) throws IOException {
    TestStore.Answer answer = store.send(request);
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return Json.tree(answer.body().getBytes(UTF_8)).path("data");
  }

  private HttpRequest.Builder scanOfNewTicket() throws IOException {
    JsonNode order = data(post("/orders", PURCHASE)).path("order_number");
    JsonNode code = data(request("/orders/" + order + "/tickets")).path(0).path("code");
    return post("/admissions", "{\"at\":\"Tux\",\"code\":" + code + "}");
  }

  @ParameterizedTest
  @FieldSource("SETUPS")
  @DisplayName(
      "A browser without Sec-Fetch-Site admits from the store's own page, and from no other")
  void olderBrowserAdmits(String program, Way way) throws IOException {
    start(program, way);

    assertThat(store.send(scanOfNewTicket().header("Origin", origin())).status()).isEqualTo(200);
    assertThat(store.send(scanOfNewTicket().header("Origin", "https://other.example")).status())
        .isEqualTo(403);
  }

  @ParameterizedTest
  @FieldSource("SETUPS")
  @DisplayName("Open pages and slow senders keep neither a buyer nor a scan out")
  void nobodyTakesAllConnections(String program, Way way) throws IOException {
    start(program, way);
    for (int i = 0; i < MANY; i++) {
      assertThat(status(begin("GET /streams/products", 0))).endsWith("200");
    }
    List<Socket> slowBuyers = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      slowBuyers.add(begin("POST /orders", PURCHASE.length()));
      var _ = begin("POST /admissions", PURCHASE.length());
      var _ = begin("GET /products", PURCHASE.length());
    }

    assertThat(store.send(scanOfNewTicket()).status()).isEqualTo(200);

    slowBuyers.getFirst().getOutputStream().write(PURCHASE.getBytes(UTF_8));
    assertThat(status(slowBuyers.getFirst())).as("no time limit has made room").endsWith("200");
  }

  @ParameterizedTest
  @FieldSource("HOLDING_SETUPS")
  @DisplayName(
      "A crowd waits in the proxy, a scan passes it, and buyers who left or failed free their places")
  void crowdWaitsInTheProxy(String program, Way way) throws Exception {
    Semaphore arrivals = new Semaphore(0);
    CountDownLatch failure = new CountDownLatch(1);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      HttpsServer slow =
          HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 2 * MANY);
      slow.setHttpsConfigurator(
          new HttpsConfigurator(
              ProcessCertificate.open(new CertificateFiles(certificates), "frontend")
                  .context(_ -> true)));
      slow.setExecutor(threads);
      slow.createContext("/admissions", scan -> scan.sendResponseHeaders(200, -1));
      slow.createContext(
          "/orders",
          purchase -> {
            try (purchase) {
              arrivals.release();
              failure.await();
            } catch (InterruptedException _) {
              Thread.currentThread().interrupt();
            }
          });
      slow.start();
      try {
        proxy.start(program, way, "https://127.0.0.1:" + slow.getAddress().getPort());
        List<Socket> leaving = crowd(MANY);
        assertThat(arrivals.tryAcquire(PLACES, 1, TimeUnit.MINUTES)).isTrue();
        assertThat(store.send(post("/admissions", "{}")).status()).isEqualTo(200);
        assertThat(arrivals.availablePermits()).isZero();

        for (Socket buyer : leaving.reversed()) {
          buyer.close();
        }
        List<Socket> failing = crowd(PLACES);
        assertThat(arrivals.tryAcquire(PLACES, 1, TimeUnit.MINUTES)).isTrue();
        failure.countDown();
        failing.addAll(crowd(1));
        for (Socket buyer : failing) {
          assertThat(status(buyer)).endsWith("502");
        }
      } finally {
        failure.countDown();
        slow.stop(0);
      }
    }
  }

  private List<Socket> crowd(int size) throws IOException {
    List<Socket> buyers = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      buyers.add(begin("POST /orders", PURCHASE.length()));
      buyers.getLast().getOutputStream().write(PURCHASE.getBytes(UTF_8));
    }
    return buyers;
  }

  /** Sends only the head of a request. */
  private Socket begin(String request, int length, String... headers) throws IOException {
    Socket socket = proxy.connect();
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    String head =
        String.join(
            "\r\n",
            request + " HTTP/1.1",
            "Host: 127.0.0.1:" + proxy.plainPort,
            "Authorization: Bearer " + token,
            "Content-Type: application/json",
            "Content-Length: " + length,
            Stream.of(headers).map(header -> header + "\r\n").collect(joining()) + "\r\n");
    socket.getOutputStream().write(head.getBytes(UTF_8));
    return socket;
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
  }

  @ParameterizedTest
  @FieldSource("SETUPS")
  @DisplayName("A buyer's text reaches the store unchanged, also if it looks like a variable")
  void textStaysText(String program, Way way) throws IOException {
    start(program, way);
    String customer = "{env.HOME} $host Bär";

    JsonNode checkout =
        data(
            post("/checkouts", "{\"lines\":[" + PURCHASE + "],\"customer\":\"" + customer + "\"}"));

    assertThat(checkout.path("customer").asString()).isEqualTo(customer);
  }

  @ParameterizedTest
  @FieldSource("SETUPS")
  @DisplayName("A failed request leaves no code of a ticket and no token in the proxy's logs")
  void logsHaveNoSecrets(String program, Way way) throws IOException {
    startWithoutStore(program, way);

    assertThat(store.send(request("/tickets/THE-CODE")).status()).isEqualTo(502);

    // Caddy logs no error that a route has handled, and nginx writes its line later.
    if (program.equals(ManualProxy.NGINX)) {
      await().untilAsserted(() -> assertThat(proxy.logs()).contains("GET /tickets 502"));
    }
    assertThat(proxy.logs()).doesNotContain("THE-CODE", token);
  }

  @Test
  @DisplayName("For one path, nginx logs why it cannot reach the socket")
  void nginxTellsWhyItHasNoSocket() throws IOException {
    startWithoutStore(ManualProxy.NGINX, Way.SOCKET);

    assertThat(store.send(request("/socket-check")).status()).isEqualTo(502);
    assertThat(proxy.logs()).containsPattern("connect\\(\\) to unix:.* failed \\(\\d+: ");
  }

  @Test
  @DisplayName("If nginx reaches the socket, that path passes on no token")
  void nginxTellsThatItHasItsSocket() throws IOException {
    start(ManualProxy.NGINX, Way.SOCKET);

    assertThat(store.send(request("/socket-check")).status()).isEqualTo(401);
  }

  @ParameterizedTest
  @FieldSource("PROXIES")
  @DisplayName("Without a store, a stream is closed without a status, so that its page reconnects")
  void streamGetsNoError(String program) throws IOException {
    startWithoutStore(program, Way.SOCKET);

    assertThat(status(begin("GET /streams/products", 0, "Accept: text/event-stream"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/usr/bin/caddy", "/opt/caddy/bin/caddy"})
  @DisplayName("Caddy keeps a purchase with its body until the store's socket is back")
  void purchaseOutlastsARestart(String program) throws IOException {
    Path returning = Files.createTempDirectory(store.directory(), "restart").resolve("socket");
    proxy.start(program, Way.SOCKET, returning.toString());
    Socket buyer = crowd(1).getFirst();
    buyer.setSoTimeout(1_000);
    assertThatThrownBy(() -> status(buyer)).isInstanceOf(SocketTimeoutException.class);

    Files.createSymbolicLink(returning, socket());

    buyer.setSoTimeout(60_000);
    assertThat(status(buyer)).endsWith("200");
  }

  @Test
  @DisplayName("A key belongs to its token, whether a purchase comes by the socket or with TLS")
  void keysBelongToTokens() throws IOException {
    String other = toyctl("token create other --role buy").strip();
    start(ManualProxy.NGINX, Way.SOCKET);
    HttpRequest.Builder purchase = post("/orders", PURCHASE);
    JsonNode order = data(purchase).path("order_number");

    try (ManualProxy remote = new ManualProxy(certificates)) {
      remote.start(ManualProxy.NGINX, Way.TLS, store.frontEnd(1));
      URI encrypted = URI.create("http://127.0.0.1:" + remote.plainPort + "/orders");
      assertThat(data(purchase.copy().uri(encrypted)).path("order_number")).isEqualTo(order);
    }
    purchase.setHeader("Authorization", "Bearer " + other);
    await()
        .untilAsserted(() -> assertThat(data(purchase).path("order_number")).isNotEqualTo(order));
  }

  @ParameterizedTest
  @FieldSource("SETUPS")
  @DisplayName("A wrong token leaves a line with its sender in the store's log")
  void wrongTokenIsLogged(String program, Way way) throws IOException {
    start(program, way);
    long before = loggedRefusals(way);

    assertThat(
            store
                .send(
                    request("/products")
                        .setHeader("Authorization", "Bearer " + token + "x")
                        .header("X-Forwarded-For", "192.0.2.1"))
                .status())
        .isEqualTo(401);

    await().until(() -> loggedRefusals(way) == before + 1);
    assertThat(toyctl("logs frontend")).doesNotContain(token);
  }

  @Test
  @DisplayName("The newer Caddy logs an interrupted answer without the request's path and headers")
  void interruptedAnswerLeavesNoSecret() throws IOException {
    start(PROXIES.get(1), Way.SOCKET);
    try (Socket page = begin("GET /streams/products", 0)) {
      assertThat(status(page)).endsWith("200");
    }

    await().untilAsserted(() -> assertThat(proxy.logs()).contains("\"method\":\"GET\""));
    assertThat(proxy.logs()).doesNotContain("/streams/products", "Content-Type");
  }

  private static long loggedRefusals(Way way) {
    String peer = way == Way.SOCKET ? "the proxy" : "127.0.0.1";
    return toyctl("logs frontend")
        .lines()
        .filter(line ->
            line.contains("from " + peer + " (forwarded for 127.0.0.1): its token is not valid"))
        .count();
  }
}
