package toystore.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.client.internal.TestFrontEnds.answer;

import com.sun.net.httpserver.HttpExchange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import toystore.protocol.api.Purchase;
import toystore.tests.support.ports.TestPorts;

@Execution(ExecutionMode.CONCURRENT)
class TransportTest {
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

  private Transport client(String... frontEnds) {
    return new Transport(http, List.of(frontEnds), 0);
  }

  private StoreResult<List<JsonNode>> read(Transport client, Duration limit)
      throws InterruptedException {
    return client.attempt(
        at -> http.get(at, limit), response -> ApiJson.list(response.data(), JsonNode.class));
  }

  @Test
  @DisplayName(
      "The result of a purchase has the product version and says if the purchase was replayed")
  void purchaseHasVersionAndReplayed() throws Exception {
    String address =
        frontEnds.start(
            answer(200, PLACED, "Product-Version", "18", "Idempotent-Replayed", "true"));

    assertThat(client(address).buy("Tux", 1, "k", LONG))
        .isEqualTo(new StoreResult.Answered<>(new Purchase(7, 18L, true, null)));
    assertThat(keys).containsExactly("k");
  }

  @Test
  @DisplayName("The result for an error response has its status, message and Retry-After header")
  void refusalHasMessageAndRetryAfter() throws Exception {
    String address = frontEnds.start(answer(503, UNAVAILABLE, "Retry-After", "2"));

    JsonNode error = ApiJson.tree(UNAVAILABLE.getBytes(UTF_8)).path("error");
    assertThat(read(client(address), LONG))
        .isEqualTo(new StoreResult.Refused<>(503, "no leader", Duration.ofSeconds(2), error));
  }

  @Test
  @DisplayName("After status 503 the next request goes to the next front end")
  void temporaryRefusalMovesToNextFrontEnd() throws Exception {
    Transport client =
        client(
            frontEnds.start(answer(503, UNAVAILABLE)),
            frontEnds.start(answer(200, "{\"data\":[]}")));

    assertThat(read(client, LONG)).isInstanceOf(StoreResult.Refused.class);
    assertThat(read(client, LONG)).isEqualTo(new StoreResult.Answered<>(List.of()));
    client.returnToPreferred();
    assertThat(read(client, LONG)).isInstanceOf(StoreResult.Refused.class);
  }

  @Test
  @DisplayName("A failed connection, a late answer and a malformed answer give different results")
  void reasonsForNoAnswerDiffer() throws Exception {
    String slow = frontEnds.start(frontEnds::hang);

    assertThat(reason(read(client(unreachable()), LONG))).isEqualTo(StoreResult.Reason.UNREACHABLE);
    assertThat(reason(read(client(slow), SHORT))).isEqualTo(StoreResult.Reason.TIMED_OUT);
    assertThat(reason(read(client(frontEnds.start(answer(200, "<html>"))), LONG)))
        .isEqualTo(StoreResult.Reason.MALFORMED);
    assertThat(reason(read(client(frontEnds.start(HttpExchange::close)), LONG)))
        .isEqualTo(StoreResult.Reason.CONNECTION_LOST);
  }

  private static StoreResult.Reason reason(StoreResult<?> result) {
    assertThat(result).isInstanceOf(StoreResult.Unanswered.class);
    return ((StoreResult.Unanswered<?>) result).reason();
  }

  @Test
  @DisplayName("A read is repeated at the next front end if a connection fails")
  void readFailsOver() throws Exception {
    Transport client = client(unreachable(), frontEnds.start(answer(200, "{\"data\":[]}")));

    assertThat(client.readWithFailover(limit -> read(client, limit), LONG))
        .isEqualTo(new StoreResult.Answered<>(List.of()));
    Transport down = client(unreachable(), unreachable());
    assertThat(reason(down.readWithFailover(limit -> read(down, limit), LONG)))
        .isEqualTo(StoreResult.Reason.UNREACHABLE);
  }

  @Test
  @DisplayName("An undecided purchase is repeated with the same key until it is decided")
  void purchaseIsRepeatedWithSameKey() throws Exception {
    Transport client =
        client(frontEnds.start(answer(503, UNAVAILABLE)), frontEnds.start(answer(200, PLACED)));

    assertThat(client.buyUntilDecided("Tux", 1, "k", Map.of(), LONG, () -> false))
        .isEqualTo(new PurchaseOutcome.Placed(new Purchase(7, null, false, null), 2));
    assertThat(keys).containsExactly("k", "k");
  }

  @Test
  @Tag("slow")
  @DisplayName("After the deadline, a purchase without an answer is undecided")
  void purchaseIsUndecidedAfterDeadline() throws Exception {
    Transport client = client(frontEnds.start(answer(503, UNAVAILABLE)));

    // The first request of a JVM can take longer than the deadline of the purchase.
    assertThat(read(client, LONG)).isInstanceOf(StoreResult.Refused.class);
    keys.clear();

    assertThat(client.buyUntilDecided("Tux", 1, "k", Map.of(), Duration.ofSeconds(3), () -> false))
        .isInstanceOf(PurchaseOutcome.Undecided.class);
    assertThat(keys).isNotEmpty().containsOnly("k");
  }

  @Test
  @DisplayName("A purchase fails at once if no front end is reachable and the caller does not wait")
  void purchaseFailsIfNothingListens() throws Exception {
    PurchaseOutcome outcome =
        client(unreachable(), unreachable())
            .buyUntilDecided("Tux", 1, "k", Map.of(), LONG, () -> false);

    assertThat(outcome).isInstanceOf(PurchaseOutcome.Failed.class);
  }
}
