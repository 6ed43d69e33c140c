package toystore.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.node.FreePorts;
import toystore.node.failure.OverloadedException;
import toystore.node.failure.StartRefusedException;
import toystore.node.overload.MemoryBudget;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

@Execution(ExecutionMode.SAME_THREAD)
public class NodeServerTest {
  private static final StoreConfig CONFIG = FreePorts.config("http: {host-names: [my.example]}");
  private static final Topology.Node NODE = CONFIG.node("frontend");
  private static final String URL = CONFIG.url(NODE);
  private static final int MAX_BODY = 64 << 10;
  private static final int MAX_LONG = 4 << 20;
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AutoClose
  private static final NodeServer SERVER =
      start(
          CONFIG,
          new NodeRoutes()
              .post("/orders", NodeServerTest::echo)
              .post("/long", NodeServerTest::echoLong)
              .get("/orders/{number}", NodeServerTest::number)
              .get("/orders/{number}/origin", NodeServerTest::number)
              .get("/orders", NodeServerTest::number)
              .get("/files/*", NodeServerTest::number)
              .get("/products/{name}", NodeServerTest::name)
              .get(
                  "/busy",
                  (request, response) -> {
                    throw new OverloadedException("too many requests wait");
                  })
              .get(
                  "/broken",
                  (request, response) -> {
                    throw new IllegalStateException("a secret");
                  })
              .get("/interrupted", (_, _) -> waitInterrupted())
              .post("/interrupted", (_, _) -> waitInterrupted())
              .get(
                  "/refused",
                  (request, response) -> {
                    response.header("X-Partial", "yes");
                    throw new ApiException(409, "not enough stock: \"3\" left");
                  }));

  @BeforeAll
  static void requireServer() {
    assertThat(SERVER).isNotNull();
  }

  private static NodeServer start(StoreConfig config, NodeRoutes routes) {
    PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    metrics.counter("toystore.test").increment();
    return NodeServer.start(
        config, config.node("frontend"), routes, metrics, () -> status("starting"));
  }

  public static NodeStatus status(String state) {
    return NodeStatus.withoutLog("frontend", "frontend", state, "toy-store", null, 1, 1.5, 1);
  }

  private static void waitInterrupted() throws InterruptedException {
    Thread.currentThread().interrupt();
    new CountDownLatch(1).await();
  }

  private static void echo(ServerRequest request, ServerResponse response) {
    byte[] body = RequestBody.readJson(request, MAX_BODY);
    ApiResponses.sendData(request, response, Map.of("length", body.length));
  }

  private static void echoLong(ServerRequest request, ServerResponse response) {
    byte[] body = RequestBody.read(request, MAX_LONG);
    ApiResponses.sendData(request, response, Map.of("length", body.length));
  }

  private static void number(ServerRequest request, ServerResponse response) {
    Map<String, Long> data =
        request.path().pathParameters().contains("number")
            ? Map.of(
                "number",
                InputLimits.number("order number", request.path().pathParameters().get("number")))
            : Map.of(
                "after",
                RequestParameters.after(request),
                "limit",
                (long) RequestParameters.limit(request, 10_000));
    ApiResponses.sendData(request, response, data);
  }

  private static void name(ServerRequest request, ServerResponse response) {
    ApiResponses.sendData(request, response, request.path().pathParameters().get("name"));
  }

  private static HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(URL + path)).timeout(Duration.ofSeconds(60));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
  }

  /** Sends a request without a body. */
  private static HttpResponse<String> send(String method, String path) throws Exception {
    return send(to(path).method(method, HttpRequest.BodyPublishers.noBody()));
  }

  private static HttpRequest.Builder post(String path, String type, byte[] body) {
    return to(path).header("Content-Type", type).POST(HttpRequest.BodyPublishers.ofByteArray(body));
  }

  /** Sends bytes that an HTTP client would not send, and returns the response. */
  private static String raw(String request) throws IOException {
    return raw(CONFIG.httpPort(NODE), request);
  }

  public static Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(60_000);
    return socket;
  }

  private static String raw(int port, String request) throws IOException {
    try (Socket socket = connect(port)) {
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      socket.getOutputStream().flush();
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String rawGet(String path) throws IOException {
    String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    try (Socket socket = connect(CONFIG.httpPort(NODE))) {
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      // After a refusal, the server would wait a second for further bytes.
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static void assertProblem(HttpResponse<String> response, int status) throws IOException {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
    assertProblem(response.body(), status);
  }

  private static void assertProblem(String body, int status) throws IOException {
    JsonNode error = Json.mapper().readTree(body).get("error");
    assertThat(error.get("code").asInt()).isEqualTo(status);
    assertThat(error.get("message").asString()).isNotBlank();
  }

  private static void assertRawProblem(String answer, int status) throws IOException {
    assertThat(answer).startsWith("HTTP/1.1 " + status);
    assertProblem(answer.substring(answer.indexOf("\r\n\r\n") + 4), status);
  }

  @ParameterizedTest
  @DisplayName("The response to an unknown path is 404")
  @ValueSource(strings = {"/", "/order", "/orders/1/2", "/ORDERS", "/products", "/%2e%2e/x", "//"})
  void unknownPathIs404(String path) throws Exception {
    assertProblem(send(to(path)), 404);
  }

  @ParameterizedTest
  @DisplayName("A method that the path does not allow gets 405 and the list of allowed methods")
  @CsvSource({
    "PUT, /orders, 'POST, GET, HEAD, OPTIONS'",
    "DELETE, /orders/1, 'GET, HEAD, OPTIONS'",
    "POST, /orders/1, 'GET, HEAD, OPTIONS'",
    "PATCH, /orders/1/, 'GET, HEAD, OPTIONS'",
    "POST, /status, 'GET, HEAD, OPTIONS'"
  })
  void otherMethodIs405WithAllowHeader(String method, String path, String allowed)
      throws Exception {
    HttpResponse<String> response = send(method, path);

    assertProblem(response, 405);
    assertThat(response.headers().firstValue("Allow")).contains(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, 200",
    "LOCALHOST:8080, 200",
    "192.0.2.7:80, 200",
    "[::1]:80, 200",
    "pages.example, 403",
    "pages.example:12503, 403",
    "localhost.pages.example, 403",
    "127.0.0.1.pages.example, 403"
  })
  @DisplayName("Without certificates, no port answers under a name that a stranger may control")
  void foreignHost(String host, int status) throws IOException {
    for (int port : new int[] {CONFIG.httpPort(NODE), CONFIG.observePort(NODE)}) {
      String path = port == CONFIG.httpPort(NODE) ? "/status" : "/metrics";
      String answer =
          raw(port, "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");

      assertThat(answer).startsWith("HTTP/1.1 " + status);
      assertThat(answer.contains("http.host-names")).isEqualTo(status == 403);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1:80  | X-Forwarded-Host: shop.example                   | 403
          127.0.0.1:80  | x-forwarded-host: MY.example:443                 | 200
          127.0.0.1:80  | X-Forwarded-Host: shop.example, my.example       | 403
          127.0.0.1:80  | X-Forwarded-Host: 203.0.113.7                    | 403
          127.0.0.1:80  | X-Forwarded-Host: localhost                      | 403
          my.example    | X-Forwarded-Host: shop.example                   | 403
          pages.example | X-Forwarded-Host: my.example                     | 403
          127.0.0.1:80  | Forwarded: for=203.0.113.7;host=shop.example     | 403
          127.0.0.1:80  | Forwarded: for=203.0.113.7;Host="my.example:443" | 200
          127.0.0.1:80  | Forwarded: for=203.0.113.7                       | 403
          127.0.0.1:80  | X-Forwarded-For: 203.0.113.7                     | 403
          localhost     | X-Real-IP: 203.0.113.7                           | 403
          [::1]:80      | Via: 1.1 proxy                                   | 403
          my.example    | X-Forwarded-For: 203.0.113.7                     | 200
          """)
  @DisplayName(
      "Without certificates, a forwarded request needs a name that the operator has listed")
  void forwardedRequest(String host, String field, int status) throws IOException {
    String head = "GET /status HTTP/1.1\r\n" + field + "\r\nHost: " + host;
    String answer = raw(CONFIG.httpPort(NODE), head + "\r\nConnection: close\r\n\r\n");

    assertThat(answer).startsWith("HTTP/1.1 " + status);
    assertThat(answer.contains("http.host-names")).isEqualTo(status == 403);
  }

  @Test
  @DisplayName("The response to OPTIONS lists the allowed methods")
  void optionsListsTheAllowedMethods() throws Exception {
    HttpResponse<String> response = send("OPTIONS", "/orders");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Allow")).contains("POST, GET, HEAD, OPTIONS");
  }

  @ParameterizedTest
  @DisplayName("A trailing slash makes no difference")
  @ValueSource(strings = {"/orders/17", "/orders/17/", "/orders/017"})
  void trailingSlashIsIgnored(String path) throws Exception {
    HttpResponse<String> response = send(to(path));

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEqualTo("{\"data\":{\"number\":17}}");
  }

  @Test
  @DisplayName("The parameters of a listing are optional")
  void listingParametersHaveDefaults() throws Exception {
    JsonNode defaults = Json.mapper().readTree(send(to("/orders/")).body()).get("data");
    assertThat(defaults.get("after").asLong()).isEqualTo(-1);
    assertThat(defaults.get("limit").asLong()).isEqualTo(100);
    JsonNode given =
        Json.mapper().readTree(send(to("/orders?after=-1&limit=7")).body()).get("data");
    assertThat(given.get("after").asLong()).isEqualTo(-1);
    assertThat(given.get("limit").asLong()).isEqualTo(7);
  }

  @ParameterizedTest
  @DisplayName("The response to an invalid number is 400")
  @ValueSource(
      strings = {
        "/orders/x",
        "/orders/-1",
        "/orders/1.5",
        "/orders/9999999999999999999",
        "/orders/%20",
        "/orders?limit=0",
        "/orders?limit=10001",
        "/orders?limit=many",
        "/orders?limit=",
        "/orders?limit=1&limit=2",
        "/orders?after=-2",
        "/orders?after=1&after=2",
      })
  void invalidNumberIs400(String path) throws Exception {
    assertProblem(send(to(path)), 400);
  }

  @ParameterizedTest
  @DisplayName("The response to a malformed encoding is 400 or 404, in JSON")
  @ValueSource(
      strings = {
        "/orders/%zz",
        "/orders/%",
        "/orders/%f",
        "/%",
        "/orders/%ff%fe",
        "/orders?after=%zz"
      })
  void malformedEncodingIs4xxInJson(String path) throws Exception {
    String answer = rawGet(path);

    assertThat(answer).matches("(?s)HTTP/1.1 (400|404) .*");
    assertRawProblem(answer, Integer.parseInt(answer.substring(9, 12)));
  }

  @Test
  @DisplayName("The response to bytes that are not HTTP is 400")
  void nonHttpRequestIs400() throws Exception {
    assertThat(raw("nonsense\r\n\r\n")).startsWith("HTTP/1.1 400");
  }

  @Test
  @DisplayName("Headers that are too long are refused, and the server keeps working")
  void tooLongHeadersAreRefused() throws Exception {
    String answer =
        raw(
            "GET /orders/1 HTTP/1.1\r\nHost: localhost\r\nX-Big: "
                + "x".repeat(100_000)
                + "\r\n\r\n");

    assertThat(answer).matches("(?s)HTTP/1.1 4.*");
    assertThat(send(to("/orders/1")).statusCode()).isEqualTo(200);
  }

  @Test
  @DisplayName("A path that is too long is refused")
  void tooLongPathIsRefused() throws Exception {
    assertThat(rawGet("/orders/1".repeat(100_000))).matches("(?s)HTTP/1.1 4.*");
    assertThat(send(to("/orders/1")).statusCode()).isEqualTo(200);
  }

  @Test
  @DisplayName("A body of exactly the maximum length is accepted")
  void bodyOfMaximumLengthIsAccepted() throws Exception {
    HttpResponse<String> response = send(post("/orders", "application/json", new byte[MAX_BODY]));

    assertThat(response.body()).isEqualTo("{\"data\":{\"length\":" + MAX_BODY + "}}");
  }

  @ParameterizedTest
  @DisplayName("The response to a longer body is 413")
  @ValueSource(ints = {MAX_BODY + 1, 1 << 20, 17 << 20})
  void longerBodyIs413(int length) throws Exception {
    assertThat(
            raw(
                "POST /orders HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    + "Connection: close\r\nContent-Length: "
                    + length
                    + "\r\n\r\n"
                    + "x".repeat(Math.min(length, MAX_BODY + 1))))
        .startsWith("HTTP/1.1 413");
    assertThat(send(to("/orders/1")).statusCode()).isEqualTo(200);
  }

  /** Sends the beginning of several long bodies, but never their end. */
  @Test
  @DisplayName("Long bodies that are announced but not sent reserve only part of the memory")
  void announcedBodiesReserveLimitedMemory() throws Exception {
    byte[] beginning =
        ("POST /long HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + MAX_LONG + "\r\n\r\n")
            .concat("x".repeat(MemoryBudget.SHORT_BYTES))
            .getBytes(ISO_8859_1);
    HttpRequest.Builder whole = post("/long", "text/plain", new byte[MAX_LONG]);
    List<Socket> waiting = new ArrayList<>();
    try {
      for (long i = Runtime.getRuntime().maxMemory() / 16 / MAX_LONG; i >= 0; i--) {
        Socket socket = connect(CONFIG.httpPort(NODE));
        waiting.add(socket);
        socket.getOutputStream().write(beginning);
      }
      await()
          .untilAsserted(() -> {
            HttpResponse<String> response = send(whole);
            assertProblem(response, 503);
            assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
          });
      assertThat(send(post("/orders", "application/json", new byte[9])).statusCode())
          .isEqualTo(200);
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
    await()
        .untilAsserted(() ->
            assertThat(send(whole).body()).isEqualTo("{\"data\":{\"length\":" + MAX_LONG + "}}"));
  }

  @Test
  @DisplayName("The response to a longer body of unknown length is 413")
  void longerBodyOfUnknownLengthIs413() throws Exception {
    HttpResponse<String> response =
        send(
            to("/orders")
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.fromPublisher(
                        HttpRequest.BodyPublishers.ofByteArray(new byte[MAX_BODY + 1]))));

    assertProblem(response, 413);
  }

  @ParameterizedTest
  @DisplayName("The response to a content type other than JSON is 415")
  @ValueSource(strings = {"text/plain", "application/xml", "application/jsonp", "json", "*/*", ";"})
  void otherContentTypeIs415(String type) throws Exception {
    assertProblem(send(post("/orders", type, new byte[] {'{', '}'})), 415);
  }

  @Test
  @DisplayName("The response to a body without a content type is 415")
  void missingContentTypeIs415() throws Exception {
    assertProblem(send(to("/orders").POST(HttpRequest.BodyPublishers.ofString("{}"))), 415);
  }

  @ParameterizedTest
  @DisplayName("JSON is accepted in any spelling of its content type")
  @ValueSource(
      strings = {
        "application/json",
        "application/json; charset=utf-8",
        "application/json;charset=UTF-8",
        "Application/JSON"
      })
  void jsonContentTypeIsAccepted(String type) throws Exception {
    assertThat(send(post("/orders", type, new byte[] {'{', '}'})).statusCode()).isEqualTo(200);
  }

  @Test
  @DisplayName("The response to HEAD is the response to GET without its body")
  void headIsLikeGetWithoutBody() throws Exception {
    HttpResponse<String> response = send("HEAD", "/orders/17");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEmpty();
    assertThat(response.headers().firstValueAsLong("Content-Length"))
        .hasValue("{\"data\":{\"number\":17}}".length());
    assertThat(send("HEAD", "/nothing").statusCode()).isEqualTo(404);
  }

  @Test
  @DisplayName("An error response contains no header that the handler set before it failed")
  void refusalDiscardsPartialResponse() throws Exception {
    HttpResponse<String> response = send(to("/refused"));

    assertProblem(response, 409);
    assertThat(response.body()).contains("not enough stock: \\\"3\\\" left");
    assertThat(response.headers().firstValue("X-Partial")).isEmpty();
  }

  @Test
  @DisplayName("The response to an overload is 503 with Retry-After")
  void overloadIs503WithRetryAfter() throws Exception {
    HttpResponse<String> response = send(to("/busy"));

    assertProblem(response, 503);
    assertThat(response.headers().firstValue("Retry-After")).contains("1");
  }

  @Test
  @DisplayName("An interrupted change gets no answer, because the node may still work on it")
  void interruptedChangeHasNoAnswer() throws Exception {
    assertThat(raw("POST /interrupted HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
        .isEmpty();
  }

  @Test
  @DisplayName("An interrupted query gets status 503, so that its client repeats it")
  void interruptedQueryIs503() throws Exception {
    HttpResponse<String> response = send(to("/interrupted"));

    assertProblem(response, 503);
    assertThat(response.headers().firstValue("Retry-After")).contains("1");
  }

  @Test
  @DisplayName("The response to an internal error contains no details")
  void internalErrorHasNoDetails() throws Exception {
    HttpResponse<String> response = send(to("/broken"));

    assertProblem(response, 500);
    assertThat(response.body()).doesNotContain("secret");
  }

  @Test
  @DisplayName("The server closes the connection if the client requests it")
  void connectionIsClosedOnRequest() throws Exception {
    assertThat(rawGet("/orders/17")).endsWith("{\"data\":{\"number\":17}}");
  }

  @Test
  @DisplayName("A client that disconnects during its request affects no other client")
  void survivesClientThatDisconnects() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), CONFIG.httpPort(NODE))) {
      socket
          .getOutputStream()
          .write(
              ("POST /orders HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                      + "Content-Length: 1000\r\n\r\n{")
                  .getBytes(ISO_8859_1));
      socket.getOutputStream().flush();
    }

    assertThat(send(to("/orders/1")).statusCode()).isEqualTo(200);
  }

  @Test
  @DisplayName("Status, health and metrics are served")
  void servesStatusHealthAndMetrics() throws Exception {
    assertThat(Json.fromJson(send(to("/status")).body().getBytes(UTF_8), NodeStatus.class))
        .isEqualTo(status("starting"));
    HttpResponse<String> health =
        send(HttpRequest.newBuilder(URI.create(CONFIG.observeUrl(NODE) + "/health")));
    assertThat(health.statusCode()).isEqualTo(503);
    assertThat(health.body()).contains("\"DOWN\"").contains("\"starting\"");
    HttpResponse<String> metrics =
        send(HttpRequest.newBuilder(URI.create(CONFIG.observeUrl(NODE) + "/metrics")));
    assertThat(metrics.body()).contains("toystore_test_total 1");
    assertProblem(send(HttpRequest.newBuilder(URI.create(CONFIG.observeUrl(NODE) + "/x"))), 404);
  }

  @ParameterizedTest
  @DisplayName("A scraper that prefers Protocol Buffers gets the text format that it accepts")
  @ValueSource(strings = {"text/plain", "application/openmetrics-text"})
  void metricsAreText(String format) throws Exception {
    String protobuf =
        "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";
    HttpResponse<String> metrics =
        send(
            HttpRequest.newBuilder(URI.create(CONFIG.observeUrl(NODE) + "/metrics"))
                .header("Accept", protobuf + ";q=0.7," + format + ";q=0.3"));

    assertThat(metrics.body()).contains("toystore_test_total 1");
    assertThat(metrics.headers().firstValue("Content-Type").orElseThrow()).startsWith(format);
  }

  @ParameterizedTest
  @DisplayName("On the HTTP port, the paths of the observe port say where they are")
  @ValueSource(strings = {"/metrics", "/health"})
  void observedPathsNameTheirPort(String path) throws Exception {
    HttpResponse<String> response = send(to(path));

    assertProblem(response, 404);
    assertThat(response.body())
        .contains(path + " is on port " + CONFIG.observePort(NODE) + ", the node's observe port");
  }

  @Test
  @DisplayName("If a port is in use, the start fails and names the port")
  void portInUseFailsTheStart() throws IOException {
    for (boolean observe : new boolean[] {false, true}) {
      StoreConfig config = FreePorts.config();
      Topology.Node node = config.node("frontend");
      int port = observe ? config.observePort(node) : config.httpPort(node);
      try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(taken.isBound()).isTrue();
        assertThatThrownBy(() -> start(config, new NodeRoutes()))
            .isInstanceOf(StartRefusedException.class)
            .hasMessage("port " + port + " on 127.0.0.1 is in use");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      quoteCharacter = '`',
      value = {
        "a%2Fb a/b",
        "%2F /",
        "a%2F a/",
        "a%2Fb/ a/b",
        "..%2F.. ../..",
        "a..b a..b",
        "... ...",
        "a;b=c a;b=c",
        "a%3Bb a;b",
        "a+b a+b",
        "a%2Bb a+b",
        "a%25b a%b",
        "%252F %2F",
        "a%3Fb a?b",
        "a%23b a#b",
        "%3Ca%3E <a>",
        "B%C3%A4r Bär",
        "a:b@c,d a:b@c,d",
      })
  @DisplayName(
      "A path segment is decoded after the path was split, so it can contain any character")
  void segmentCanContainAnyCharacter(String segment, String name) throws Exception {
    HttpResponse<String> response = send(to("/products/" + segment));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(Json.mapper().readTree(response.body()).get("data").asString()).isEqualTo(name);
  }

  @Test
  @DisplayName("An encoded letter of a path means the same as the letter")
  void encodedLetterMeansTheLetter() throws Exception {
    HttpResponse<String> response = send(to("/%70roducts/T%75x"));

    assertThat(response.body()).isEqualTo("{\"data\":\"Tux\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/orders/7/origin", "/orders/7/origin/", "/orders/%37/origin"})
  @DisplayName("A parameter can be in the middle of a path")
  void parameterCanBeInTheMiddle(String path) throws Exception {
    assertThat(send(to(path)).body()).isEqualTo("{\"data\":{\"number\":7}}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/orders/7/other", "/orders//origin", "/orders/7/8/origin", "/files", "/files/"})
  @DisplayName("A path with another segment after the parameter, or with no file, is unknown")
  void otherSegmentsAreUnknown(String path) throws Exception {
    assertProblem(send(to(path)), 404);
  }

  @Test
  @DisplayName("A star in a route stands for one or more segments")
  void starStandsForSegments() throws Exception {
    assertThat(send(to("/files/a")).statusCode()).isEqualTo(200);
    assertThat(send(to("/files/a/b")).statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/products/a/b", "/products//", "/products/", "/products/a%2Fb/c", "/productsa"})
  @DisplayName("A path with more or fewer segments is unknown")
  void otherNumberOfSegmentsIsUnknown(String path) throws Exception {
    assertProblem(send(to(path)), 404);
  }

  @Test
  @DisplayName(
      "Only the full view of the status says busy, because earlier releases refuse the field")
  void onlyTheFullStatusSaysBusy() throws Exception {
    StoreConfig config = FreePorts.config();
    Topology.Node node = config.node("frontend");
    NodeStatus busy =
        status("ready")
            .withDetails(
                new NodeDetails(
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    new NodeDetails.Busy(7),
                    null,
                    null));
    try (NodeServer _ =
        NodeServer.start(
            config,
            node,
            new NodeRoutes(),
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
            () -> busy)) {
      assertThat(new StatusClient(config).ask(node, Duration.ofMinutes(1)).status())
          .isEqualTo(busy);
      assertThat(send(HttpRequest.newBuilder(URI.create(config.url(node) + "/status"))).body())
          .contains("\"ready\"")
          .doesNotContain("busy");
      assertThat(
              send(HttpRequest.newBuilder(URI.create(config.observeUrl(node) + "/health")))
                  .statusCode())
          .isEqualTo(200);
    }
  }
}
