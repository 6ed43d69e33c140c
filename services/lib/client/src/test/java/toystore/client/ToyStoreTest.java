package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.awaitility.Awaitility.await;
import static toystore.client.internal.TestFrontEnds.answer;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.internal.TestFrontEnds;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductSummary;
import toystore.protocol.api.Restore;
import toystore.tests.support.polling.Background;

@Execution(ExecutionMode.CONCURRENT)
class ToyStoreTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String PLACED = "{\"data\":{\"order_number\":7}}";
  private static final String TUX =
      "{\"data\":{\"name\":\"Tux\",\"price\":1.5,\"quantity\":3,\"reserved\":0,\"sold\":0,"
          + "\"restock\":\"never\",\"limit\":0,\"version\":1,\"new\":1}}";

  @AutoClose private final TestFrontEnds frontEnds = new TestFrontEnds();

  /** The first requests of a JVM can take so long that their front end counts as silent. */
  @BeforeAll
  static void warmUp() throws IOException, InterruptedException {
    try (TestFrontEnds first = new TestFrontEnds();
        ToyStore store = store(Duration.ofMinutes(2), first.start(answer(200, PLACED)))) {
      assertThat(store.buy("Tux", 1).orderNumber()).isEqualTo(7);
    }
  }

  private static String error(int status) {
    return "{\"error\":{\"code\":" + status + ",\"message\":\"because\",\"request_id\":\"x\"}}";
  }

  private static ToyStore store(Duration limit, String... addresses) {
    return new ToyStore(List.of(addresses), limit);
  }

  @Test
  @DisplayName("A missing product is no error, and fields of newer versions are ignored")
  void readsReturnValuesOrNothing() throws Exception {
    try (ToyStore found = store(LONG, frontEnds.start(answer(200, TUX)));
        ToyStore missing = store(LONG, frontEnds.start(answer(404, error(404))))) {
      assertThat(found.product("Tux").orElseThrow().price()).isEqualTo(new Price(150));
      assertThat(missing.product("Tux")).isEmpty();
      assertThat(missing.order(1)).isEmpty();
    }
  }

  @Test
  @DisplayName("The summary of a product is the query that the cache answers")
  void summaryAsksForNoView() throws Exception {
    String address =
        frontEnds.start(exchange -> {
          boolean isCached = exchange.getRequestURI().toString().equals("/products/Tux");
          (isCached ? answer(200, TUX) : answer(404, error(404))).send(exchange);
        });
    try (ToyStore store = store(LONG, address)) {
      assertThat(store.productSummary("Tux"))
          .contains(new ProductSummary("Tux", new Price(150), 3));
      assertThat(store.productSummary("Fox")).isEmpty();
    }
  }

  @Test
  @DisplayName(
      "A reader goes back once, to the first order that a restore it does not know has lost")
  void followsAcrossRestores() throws Exception {
    String restores =
        """
        {"data":[{"first_order":2,"time_ms":10},{"first_order":4,"time_ms":20},
          {"first_order":6,"time_ms":30}]}\
        """;
    String address =
        frontEnds.start(exchange -> {
          String query = exchange.getRequestURI().getQuery();
          long next = query == null ? 0 : Long.parseLong(query.split("[=&]", -1)[3]) + 1;
          String page =
              "{\"data\":[{\"number\":"
                  + next
                  + ",\"name\":\"Tux\",\"quantity\":1,\"unit_price\":1,\"placed_at\":\"\"}]}";
          answer(200, query == null ? restores : page).send(exchange);
        });
    try (ToyStore store = store(LONG, address)) {
      FollowedOrders first = store.follow(new FollowedOrders.Position(7, 10), 1);
      FollowedOrders second = store.follow(first.next(), 1);

      assertThat(first.restored()).isEqualTo(new Restore(4, 20));
      assertThat(first.orders()).map(Order::number).containsExactly(4L);
      assertThat(second.restored()).isNull();
      assertThat(store.follow(new FollowedOrders.Position(1, 15), 1).restored())
          .as("a later restore has undone the one that the reader knows")
          .isEqualTo(new Restore(0, 20));
      assertThat(second.next()).isEqualTo(new FollowedOrders.Position(5, 30));
    }
  }

  @Test
  @DisplayName(
      "A purchase continues with the same key if a front end hangs or loses its connection")
  void purchaseContinuesAtNextFrontEnd() throws Exception {
    try (ToyStore store =
        store(
            LONG,
            frontEnds.start(HttpExchange::close),
            frontEnds.start(frontEnds::hang),
            frontEnds.start(answer(200, PLACED)))) {
      assertThat(store.buy("Tux", 1).orderNumber()).isEqualTo(7);
      assertThat(frontEnds.keys).hasSize(3).doesNotContain("null");
      assertThat(frontEnds.keys.stream().distinct()).hasSize(1);
      // The next request goes directly to the front end that answered.
      assertThat(store.buy("Tux", 1).orderNumber()).isEqualTo(7);
      assertThat(frontEnds.keys).hasSize(4);
      assertThat(frontEnds.keys.getLast()).isNotEqualTo(frontEnds.keys.getFirst());
    }
  }

  @Test
  @DisplayName("Reads and purchases are repeated after status 503, but not before Retry-After")
  void waitsForRetryAfter() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    String address =
        frontEnds.start(exchange ->
            (requests.incrementAndGet() % 2 == 1
                    ? answer(503, error(503), "Retry-After", "1")
                    : answer(200, exchange.getRequestMethod().equals("GET") ? TUX : PLACED))
                .send(exchange));
    try (ToyStore store = store(LONG, address)) {
      long begun = System.nanoTime();
      assertThat(store.product("Tux")).isPresent();
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(1));
      assertThat(store.buy("Tux", 1).orderNumber()).isEqualTo(7);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"read", "purchase", "checkout"})
  @Tag("slow")
  @DisplayName("If the last attempt gets no answer, the error still has the store's reason")
  void lostLastAttemptKeepsTheReason(String request) throws Exception {
    String refusing = frontEnds.start(answer(503, error(503)));
    // The silent front end uses up the time, as any front end does if little of it is left.
    try (ToyStore store =
        store(Duration.ofSeconds(6), refusing, frontEnds.start(frontEnds::hang))) {
      assertThatThrownBy(
              () -> {
                var _ =
                    switch (request) {
                      case "read" -> store.product("Tux");
                      case "purchase" -> store.buy("Tux", 1);
                      default -> store.sales().create(Basket.of(new Basket.Line("Tux", 1)), "k");
                    };
              })
          .hasMessageContaining("no answer in time; the last answer was: because")
          .hasCauseInstanceOf(HttpTimeoutException.class)
          .asInstanceOf(type(StoreException.class))
          .returns(0, StoreException::status);
    }
  }

  @Test
  @DisplayName("A refused purchase is decided, unless an earlier request may still succeed")
  void refusalIsFinalUnlessAnAnswerWasLost() throws Exception {
    String outOfStock = frontEnds.start(answer(409, error(409)));
    String lost = frontEnds.start(HttpExchange::close);

    try (ToyStore store = store(LONG, outOfStock)) {
      assertThatThrownBy(() -> store.buy("Tux", 1))
          .isExactlyInstanceOf(StoreException.class)
          .hasMessage("the purchase of 1 Tux: because")
          .asInstanceOf(type(StoreException.class))
          .returns(409, StoreException::status);
    }
    try (ToyStore store = store(LONG, lost, outOfStock)) {
      assertThatThrownBy(() -> store.buy("Tux", 1, "k"))
          .isInstanceOf(UndecidedPurchaseException.class)
          .asInstanceOf(type(UndecidedPurchaseException.class))
          .returns("k", UndecidedPurchaseException::key);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 504})
  @DisplayName("The error of a proxy counts as a lost answer, for purchases, reads and checkouts")
  void errorOfProxyIsALostAnswer(int status) throws Exception {
    String proxy = frontEnds.start(answer(status, "<html>nginx</html>"));
    try (ToyStore store = store(LONG, proxy, frontEnds.start(answer(200, PLACED)))) {
      assertThat(store.buy("Tux", 1, "k").orderNumber()).isEqualTo(7);
      assertThat(frontEnds.keys).containsExactly("k", "k");
    }
    try (ToyStore store = store(LONG, proxy, frontEnds.start(answer(200, TUX)))) {
      assertThat(store.product("Tux")).isPresent();
    }
    // The front end behind the proxy may still buy what the next one has refused.
    String refusal = "{\"error\":{\"message\":\"no\",\"reason\":\"out_of_stock\",\"lines\":[]}}";
    String outOfStock = frontEnds.start(answer(409, refusal));
    try (ToyStore store = store(LONG, proxy, outOfStock)) {
      assertThatThrownBy(() -> store.buy("Tux", 1)).isInstanceOf(UndecidedPurchaseException.class);
    }
    try (ToyStore store = store(LONG, proxy, outOfStock)) {
      Basket basket = Basket.of(new Basket.Line("Tux", 1)).confirmedAtOnce();
      assertThatThrownBy(() -> store.sales().create(basket, "k"))
          .isInstanceOf(UndecidedPurchaseException.class);
    }
  }

  @Test
  @DisplayName("An address can have the path under which a proxy offers the store")
  void addressWithPath() throws Exception {
    String proxy =
        frontEnds.start(exchange ->
            answer(exchange.getRequestURI().getPath().equals("/a b/products/Tux") ? 200 : 400, TUX)
                .send(exchange));
    try (ToyStore store = store(LONG, proxy + "/a%20b/")) {
      assertThat(store.product("Tux")).isPresent();
    }
  }

  @Test
  @DisplayName("Closing the client ends a request in progress and the wait for a retry")
  void closeEndsRequestsAndWaits() throws IOException {
    for (String address :
        List.of(
            frontEnds.start(frontEnds::hang),
            frontEnds.start(answer(503, error(503), "Retry-After", "20")))) {
      int before = frontEnds.keys.size();
      ToyStore store = store(LONG, address);
      CompletableFuture<?> purchase = Background.call(() -> store.buy("Tux", 1, "k"));
      await().until(() -> frontEnds.keys.size() > before);
      store.close();

      assertThat(purchase)
          .failsWithin(15, TimeUnit.SECONDS)
          .withThrowableThat()
          .withCauseInstanceOf(UndecidedPurchaseException.class);
      assertThatThrownBy(() -> store.product("Tux")).hasMessageContaining("closed");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:12503", "host", "ftp://host", "http://host/orders", "http://"})
  @DisplayName("An invalid address is refused when the client is created")
  void invalidAddressIsRefused(String address) {
    assertThatThrownBy(() -> ToyStore.connect(address).close())
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("A file without a certificate is refused when the client is created")
  void fileWithoutCertificateIsRefused(@TempDir Path directory) throws IOException {
    Path authority = directory.resolve("ca.pem");
    assertThatThrownBy(() -> new StoreAccess(authority, "secret"))
        .isInstanceOf(NoSuchFileException.class);
    Files.writeString(authority, "");
    assertThatThrownBy(() -> new StoreAccess(authority, "secret"))
        .hasMessage(authority + " contains no certificate");
    Files.writeString(authority, "-----BEGIN CERTIFICATE-----\nAA\n-----END CERTIFICATE-----\n");
    assertThatThrownBy(() -> new StoreAccess(authority, "secret"))
        .hasMessage(authority + " is not a valid certificate file");
  }
}
