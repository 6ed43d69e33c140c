package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** Invalid input is rejected with a specific message and has no effect (promise P7). */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class BadInputTest {
  private String before = "";

  /** All data that a purchase would change. */
  private static String stateOf(TestStore store) {
    return store.get(store.catalog() + "/stock").json().get("stock") + orders(store, 3);
  }

  private static String orders(TestStore store, int replica) {
    return store.get(store.orderReplica(replica) + "/status").json().get("orders").asString();
  }

  @BeforeEach
  void recordState(TestStore store) {
    // The catalog or a replica may not have finished the last purchase of another test.
    awaitRest(store);
    before = stateOf(store);
  }

  @AfterEach
  void stateIsUnchanged(TestStore store) {
    assertThat(stateOf(store)).isEqualTo(before);
    // The front end is not ready during an election.
    await()
        .pollDelay(Duration.ZERO)
        .untilAsserted(() ->
            assertThat(store.get(store.frontEnd() + "/status").json().get("state").asString())
                .isEqualTo("ready"));
  }

  private static void assertRefused(TestStore.Answer answer, int status, String words) {
    assertThat(answer.status()).as(answer.toString()).isEqualTo(status);
    assertThat(answer.header("Content-Type")).startsWith("application/json");
    assertThat(answer.json().at("/error/code").asInt()).isEqualTo(status);
    assertThat(answer.json().at("/error/message").asString()).contains(words);
    assertThat(answer.json()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"name":"Tux","quantity":0}                 | quantity must be a whole number
          {"name":"Tux","quantity":-1}                | quantity must be a whole number
          {"name":"Tux","quantity":1.5}               | quantity must be a whole number
          {"name":"Tux","quantity":1.0}               | quantity must be a whole number
          {"name":"Tux","quantity":1e3}               | quantity must be a whole number
          {"name":"Tux","quantity":1000001}           | quantity must be a whole number
          {"name":"Tux","quantity":99999999999999999999999999} | quantity must be a whole number
          {"name":"Tux","quantity":"10"}              | quantity must be a whole number
          {"name":"Tux","quantity":null}              | quantity must be a whole number
          {"name":"Tux","quantity":true}              | quantity must be a whole number
          {"name":"Tux","quantity":[1]}               | quantity must be a whole number
          {"name":"Tux"}                              | quantity is missing
          {"quantity":1}                              | name is missing
          {}                                          | name is missing
          {"name":1,"quantity":1}                     | name must be a string
          {"name":null,"quantity":1}                  | name must be a string
          {"name":"","quantity":1}                    | name must have 1 to 64
          {"name":" ","quantity":1}                   | name must have 1 to 64
          {"name":"Tux\\u0000","quantity":1}          | control characters
          {"name":"T\\u001bux","quantity":1}          | control characters
          {"name":"Tux","name":"Fox","quantity":1}    | more than once
          {"name":"Tux","quantity":1,"quantity":2}    | more than once
          {"name":"Tux","quantity":1,"price":0}       | unknown field 'price'
          {"name":"Tux","quantity":1                  | not valid JSON
          {"name":"Tux","quantity":1} x               | not valid JSON
          {"name":"Tux","quantity":1}{}               | after the JSON object
          {'name':'Tux','quantity':1}                 | not valid JSON
          []                                          | must be a JSON object
          "Tux"                                       | must be a JSON object
          nonsense                                    | not valid JSON
          ``                                          | must be a JSON object
          """)
  @DisplayName("An invalid purchase gets 400, and the message says what is wrong")
  void invalidPurchaseIs400AndNamesTheMistake(String body, String words, TestStore store) {
    assertRefused(store.post("/orders", body), 400, words);
  }

  @Test
  @DisplayName("A name with more than 64 characters gets 400")
  void nameOfMoreThan64CharactersIs400(TestStore store) {
    assertRefused(store.post("/orders", TestStore.purchase("x".repeat(65), 1)), 400, "1 to 64");
  }

  @Test
  @DisplayName("A body of more than 64 KiB gets 413")
  void bodyOfMoreThan64KibibytesIs413(TestStore store) {
    assertRefused(store.post("/orders", " ".repeat(65_537)), 413, "65536 bytes");
  }

  @Test
  @DisplayName("A content type other than JSON gets 415")
  void otherContentTypeIs415(TestStore store) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(store.frontEnd() + "/orders"))
            .header("Content-Type", "text/plain")
            .POST(HttpRequest.BodyPublishers.ofString(TestStore.purchase("Tux", 1)));

    assertRefused(store.send(request), 415, "application/json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "DELETE", "PATCH"})
  @DisplayName("A wrong method gets 405, and the response lists the allowed methods")
  void wrongMethodIs405AndNamesTheAllowedOnes(String method, TestStore store) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(store.frontEnd() + "/orders"))
            .method(method, HttpRequest.BodyPublishers.noBody());

    TestStore.Answer answer = store.send(request);

    assertRefused(answer, 405, "POST");
    assertThat(answer.header("Allow")).contains("POST");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/order",
        "/invalidation",
        "/orders/1/2",
        "/products/Tux/price",
        "/%2e%2e/etc"
      })
  @DisplayName("An unknown path gets 404")
  void unknownPathIs404(String path, TestStore store) {
    assertRefused(store.get(store.frontEnd() + path), 404, "nothing at this path");
  }

  @ParameterizedTest
  @CsvSource({
    "/products/Legoo, Legoo, Lego",
    "/products/tXu, tXu, Tux",
    "/products/Yo-yo, Yo-yo,",
    "/product/Tux, /product/Tux, /products/Tux",
    "/x/y, /x/y,",
    "/orders/987654321, 987654321,",
    "/orders/1.5, 1.5,",
  })
  @DisplayName(
      "An error repeats what the client asked for, and suggests a similar name if one exists")
  void errorNamesWhatWasAskedFor(
      String path, String requested, @Nullable String suggestion, TestStore store) {
    JsonNode error = store.get(store.frontEnd() + path).json().get("error");

    assertThat(error.get("requested").asString()).isEqualTo(requested);
    assertThat(error.path("suggestion").asString(null)).isEqualTo(suggestion);
  }

  @Test
  @DisplayName(
      "The error of a refused purchase contains the name of the product or field in question")
  void refusedPurchaseNamesTheProduct(TestStore store) {
    assertThat(store.post("/orders", TestStore.purchase("Legoo", 1)).body())
        .startsWith(
            "{\"error\":{\"code\":404,\"message\":\"product not found\","
                + "\"requested\":\"Legoo\",\"suggestion\":\"Lego\",\"request_id\":");
    assertThat(store.post("/orders", TestStore.purchase("Lego", 900_000)).body())
        .contains("\"requested\":\"Lego\"");
    assertThat(store.post("/orders", "{\"name\":\"Lego\",\"quantiy\":1}").body())
        .contains("\"requested\":\"quantiy\",\"suggestion\":\"quantity\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "-1", "1.5", "0x10", "9999999999999999999999", "%00", "%20"})
  @DisplayName("An invalid order number gets 400")
  void invalidOrderNumberIs400(String number, TestStore store) {
    assertRefused(store.get(store.frontEnd() + "/orders/" + number), 400, "order number");
  }

  @ParameterizedTest
  @ValueSource(strings = {"?limit=0", "?limit=x", "?limit=1000000", "?after=x", "?limit=1&limit=2"})
  @DisplayName("A listing with an invalid limit or start gets 400")
  void invalidPageIs400(String query, TestStore store) {
    assertThat(store.get(store.frontEnd() + "/orders" + query).status()).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({
    "?limit=0, 400, limit must be from 1 to 1000",
    "?limit=1001, 400, limit must be from 1 to 1000",
    "?after=%00, 400, control characters",
    "?after=none, 404, product not found",
  })
  @DisplayName("An invalid page of products is refused, and the message says what is wrong")
  void invalidPageOfProductsIsRefused(String query, int status, String words, TestStore store) {
    assertRefused(store.get(store.frontEnd() + "/products" + query), status, words);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%00", "Tux%0a", "%1b%5b2J", "%E2%80%AE"})
  @DisplayName("A product name with control characters gets 400")
  void productNameWithControlCharactersIs400(String name, TestStore store) {
    assertRefused(store.get(store.frontEnd() + "/products/" + name), 400, "control characters");
  }

  @Test
  @DisplayName("A wrongly encoded path gets 400")
  void wronglyEncodedPathIs400(TestStore store) throws IOException {
    assertThat(
            sendRaw(
                store,
                "GET /products/%zz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
        .startsWith("HTTP/1.1 400")
        .contains("{\"error\":{\"code\":400");
  }

  @Test
  @DisplayName("Bytes that are not HTTP get 400 with a JSON body")
  void bytesThatAreNotHttpGet400InJson(TestStore store) throws IOException {
    assertThat(sendRaw(store, "HELLO\r\n\r\n"))
        .startsWith("HTTP/1.1 400")
        .contains("{\"error\":{\"code\":400");
  }

  /**
   * Sends bytes that an HTTP client would not send, and reads until the server closes the
   * connection.
   */
  private static String sendRaw(TestStore store, String request) throws IOException {
    URI uri = URI.create(store.frontEnd());
    try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
      socket.setSoTimeout(60_000);
      OutputStream out = socket.getOutputStream();
      out.write(request.getBytes(StandardCharsets.ISO_8859_1));
      out.flush();
      InputStream in = socket.getInputStream();
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "grün"})
  @DisplayName("An invalid Idempotency-Key gets 400")
  void invalidIdempotencyKeyIs400(String key, TestStore store) throws IOException {
    String body = TestStore.purchase("Tux", 1);
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    String answer =
        sendRaw(
            store,
            "POST /orders HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Connection: close\r\nContent-Length: "
                + bytes.length
                + "\r\nIdempotency-Key: "
                + key
                + "\r\n\r\n"
                + body);

    assertThat(answer).startsWith("HTTP/1.1 400").contains("Idempotency-Key");
  }

  @Test
  @DisplayName("An Idempotency-Key with 256 characters gets 400")
  void keyOf256CharactersIs400(TestStore store) {
    assertRefused(
        store.post("/orders", TestStore.purchase("Tux", 1), "Idempotency-Key", "k".repeat(256)),
        400,
        "Idempotency-Key");
  }

  @Test
  @DisplayName("Two Idempotency-Key headers get 400")
  void twoKeysAre400(TestStore store) {
    assertRefused(
        store.post(
            "/orders",
            TestStore.purchase("Tux", 1),
            "Idempotency-Key",
            "a",
            "Idempotency-Key",
            "b"),
        400,
        "more than once");
  }

  @Test
  @DisplayName("A repeated key with a different body gets 422, and the first order is unchanged")
  void keyWithAnotherBodyIs422(TestStore store) {
    String key = UUID.randomUUID().toString();
    TestStore.Answer first =
        store.post("/orders", TestStore.purchase("Marbles", 1), "Idempotency-Key", key);
    assertThat(first.status()).isEqualTo(200);
    awaitRest(store);
    before = stateOf(store);

    assertRefused(
        store.post("/orders", TestStore.purchase("Marbles", 2), "Idempotency-Key", key),
        422,
        "order ");
    assertRefused(
        store.post("/orders", TestStore.purchase("Fox", 1), "Idempotency-Key", key), 422, "order ");

    TestStore.Answer again =
        store.post("/orders", TestStore.purchase("Marbles", 1), "Idempotency-Key", key);
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
    assertThat(again.header("Product-Version")).isEqualTo(first.header("Product-Version"));
    assertThat(first.header("Idempotent-Replayed")).isEmpty();
  }

  /** Waits until all replicas have all orders, and the catalog holds no stock for a purchase. */
  private static void awaitRest(TestStore store) {
    await()
        .pollDelay(Duration.ZERO)
        .until(() -> Stream.of(1, 2, 3).map(id -> orders(store, id)).distinct().count() == 1);
    await()
        .pollDelay(Duration.ZERO)
        .until(() ->
            store.get(store.catalog() + "/stock").json().get("stock").findValues("held").stream()
                .allMatch(held -> held.asLong() == 0));
  }
}
