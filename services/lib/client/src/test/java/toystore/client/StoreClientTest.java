package toystore.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.client.TestFrontEnds.answer;

import com.sun.net.httpserver.HttpExchange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.codec.Json;
import toystore.tests.support.ports.TestPorts;

@Execution(ExecutionMode.CONCURRENT)
class StoreClientTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String UNAVAILABLE = "{\"error\":{\"code\":503,\"message\":\"no leader\"}}";
  private static final String PLACED = "{\"data\":{\"order_number\":7}}";

  @AutoClose private final TestFrontEnds frontEnds = new TestFrontEnds();
  private final List<String> keys = frontEnds.keys;
  @AutoClose private final ApiHttpClient http = new ApiHttpClient();

  private static String unreachable() {
    return "http://127.0.0.1:" + TestPorts.next();
  }

  private StoreClient client(String... frontEnds) {
    return new StoreClient(http, List.of(frontEnds), 0);
  }

  @Test
  @DisplayName("All products of a large catalog are read page by page")
  void productsAreReadInPages() throws Exception {
    List<String> queries = new CopyOnWriteArrayList<>();
    String address =
        frontEnds.start(
            exchange -> {
              queries.add(String.valueOf(exchange.getRequestURI().getRawQuery()));
              int first = 1_000 * (queries.size() - 1);
              List<Product> page =
                  IntStream.range(first, Math.min(first + 1_000, 2_500))
                      .mapToObj(i -> new Product("a&b " + i, new Price(150), 3))
                      .toList();
              answer(200, "{\"data\":" + new String(Json.toJson(page), UTF_8) + "}").send(exchange);
            });

    assertThat(client(address).products(Deadline.in(LONG)))
        .isInstanceOfSatisfying(
            StoreResult.Answered.class,
            answer -> assertThat((List<?>) answer.value()).hasSize(2_500));
    assertThat(queries)
        .containsExactly("null", "after=a%26b%20999&limit=1000", "after=a%26b%201999&limit=1000");
  }

  @Test
  @DisplayName("A product is returned with the version in its ETag, and its name is encoded")
  void productHasVersionOfETag() throws Exception {
    List<String> paths = new CopyOnWriteArrayList<>();
    String body = "{\"data\":{\"name\":\"a b/c\",\"price\":1.50,\"quantity\":3}}";
    String address =
        frontEnds.start(
            exchange -> {
              paths.add(exchange.getRequestURI().getRawPath());
              answer(200, body, "ETag", "\"17\"").send(exchange);
            });

    assertThat(client(address).product("a b/c", Deadline.in(LONG)))
        .isEqualTo(
            new StoreResult.Answered<>(
                new StoreClient.ProductWithVersion(new Product("a b/c", new Price(150), 3), 17L)));
    assertThat(paths).containsExactly("/products/a%20b%2Fc");
  }

  @Test
  @DisplayName(
      "The result of a purchase has the product version and says if the purchase was replayed")
  void purchaseHasVersionAndReplayed() throws Exception {
    String address =
        frontEnds.start(
            answer(200, PLACED, "Product-Version", "18", "Idempotent-Replayed", "true"));

    assertThat(client(address).buy("Tux", 1, "k", Deadline.in(LONG)))
        .isEqualTo(new StoreResult.Answered<>(new StoreClient.Purchase(7, 18L, true)));
    assertThat(keys).containsExactly("k");
  }

  @Test
  @DisplayName("The result for an error response has its status, message and Retry-After header")
  void refusalHasMessageAndRetryAfter() throws Exception {
    String address = frontEnds.start(answer(503, UNAVAILABLE, "Retry-After", "2"));

    assertThat(client(address).order(1, Deadline.in(LONG)))
        .isEqualTo(new StoreResult.Refused<Order>(503, "no leader", Duration.ofSeconds(2)));
  }

  @Test
  @DisplayName("After status 503 the next request goes to the next front end")
  void temporaryRefusalMovesToNextFrontEnd() throws Exception {
    StoreClient client =
        client(
            frontEnds.start(answer(503, UNAVAILABLE)),
            frontEnds.start(answer(200, "{\"data\":[]}")));

    assertThat(client.products(Deadline.in(LONG))).isInstanceOf(StoreResult.Refused.class);
    assertThat(client.products(Deadline.in(LONG))).isEqualTo(new StoreResult.Answered<>(List.of()));
    client.returnToPreferred();
    assertThat(client.products(Deadline.in(LONG))).isInstanceOf(StoreResult.Refused.class);
  }

  @Test
  @DisplayName("A failed connection, a late answer and a malformed answer give different results")
  void reasonsForNoAnswerDiffer() throws Exception {
    String slow = frontEnds.start(frontEnds::hang);

    assertThat(reason(client(unreachable()).products(Deadline.in(LONG))))
        .isEqualTo(StoreResult.Reason.UNREACHABLE);
    assertThat(reason(client(slow).products(Deadline.in(SHORT))))
        .isEqualTo(StoreResult.Reason.TIMED_OUT);
    assertThat(reason(client(frontEnds.start(answer(200, "<html>"))).products(Deadline.in(LONG))))
        .isEqualTo(StoreResult.Reason.MALFORMED);
    assertThat(reason(client(frontEnds.start(HttpExchange::close)).products(Deadline.in(LONG))))
        .isEqualTo(StoreResult.Reason.CONNECTION_LOST);
  }

  private static StoreResult.Reason reason(StoreResult<?> result) {
    assertThat(result).isInstanceOf(StoreResult.Unanswered.class);
    return ((StoreResult.Unanswered<?>) result).reason();
  }

  @Test
  @DisplayName("A read is repeated at the next front end if a connection fails")
  void readFailsOver() throws Exception {
    StoreClient client = client(unreachable(), frontEnds.start(answer(200, "{\"data\":[]}")));

    assertThat(client.readWithFailover(StoreClient::products, Deadline.in(LONG)))
        .isEqualTo(new StoreResult.Answered<>(List.of()));
    assertThat(
            reason(
                client(unreachable(), unreachable())
                    .readWithFailover(StoreClient::products, Deadline.in(LONG))))
        .isEqualTo(StoreResult.Reason.UNREACHABLE);
  }

  @Test
  @DisplayName("An undecided purchase is repeated with the same key until it is decided")
  void purchaseIsRepeatedWithSameKey() throws Exception {
    StoreClient client =
        client(frontEnds.start(answer(503, UNAVAILABLE)), frontEnds.start(answer(200, PLACED)));

    assertThat(client.buyUntilDecided("Tux", 1, "k", Deadline.in(LONG), () -> false))
        .isEqualTo(new PurchaseOutcome.Placed(new StoreClient.Purchase(7, null, false), 2));
    assertThat(keys).containsExactly("k", "k");
  }

  @Test
  @Tag("slow")
  @DisplayName("After the deadline, a purchase without an answer is undecided")
  void purchaseIsUndecidedAfterDeadline() throws Exception {
    StoreClient client = client(frontEnds.start(answer(503, UNAVAILABLE)));

    // The first request of a JVM can take longer than the deadline of the purchase.
    assertThat(client.products(Deadline.in(LONG))).isInstanceOf(StoreResult.Refused.class);
    keys.clear();

    assertThat(
            client.buyUntilDecided("Tux", 1, "k", Deadline.in(Duration.ofSeconds(3)), () -> false))
        .isInstanceOf(PurchaseOutcome.Undecided.class);
    assertThat(keys).isNotEmpty().containsOnly("k");
  }

  @Test
  @DisplayName("A purchase fails at once if no front end is reachable and the caller does not wait")
  void purchaseFailsIfNothingListens() throws Exception {
    PurchaseOutcome outcome =
        client(unreachable(), unreachable())
            .buyUntilDecided("Tux", 1, "k", Deadline.in(LONG), () -> false);

    assertThat(outcome).isInstanceOf(PurchaseOutcome.Failed.class);
  }
}
