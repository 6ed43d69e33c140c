package toystore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static toystore.client.internal.TestFrontEnds.answer;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.SalesQuery;

/** The client behind firewalls and proxies. */
@Execution(ExecutionMode.CONCURRENT)
class RetriesTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String PLACED = "{\"data\":{\"order_number\":7}}";
  private static final int KEPT = 30;
  private static final ExchangeRequest ONE_TICKET =
      ExchangeRequest.of(List.of(1), new Basket.Line("T", 1));

  @AutoClose private final TestFrontEnds frontEnds = new TestFrontEnds();

  @ParameterizedTest
  @CsvSource({"1,purchase", "2,purchase", "1,report", "2,report"})
  @Tag("slow")
  @DisplayName("A call outlasts the silent loss of all kept connections")
  void outlastsDroppedConnections(int addresses, String call) throws Exception {
    AtomicInteger arrived = new AtomicInteger();
    CompletableFuture<Boolean> allOpen = new CompletableFuture<>();
    String address =
        frontEnds.start(exchange -> {
          if (arrived.incrementAndGet() == KEPT) {
            allOpen.complete(true);
          }
          var _ = allOpen.join();
          boolean isRead = exchange.getRequestMethod().equals("GET");
          answer(200, isRead ? "{\"data\":[]}" : PLACED).send(exchange);
        });
    try (ToyStore store = new ToyStore(Collections.nCopies(addresses, address), LIMIT);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Object> read = () -> store.sales().pools();
      for (Future<Object> done : threads.invokeAll(Collections.nCopies(KEPT, read))) {
        assertThat(done.get()).isEqualTo(List.of());
      }
      frontEnds.dropConnections();

      if (call.equals("purchase")) {
        assertThat(store.buy("Tux", 1).orderNumber()).isEqualTo(7);
      } else {
        var query = new SalesQuery(SalesQuery.By.DAY, null, null, ZoneOffset.UTC);
        assertThat(store.sales().report(query)).isEmpty();
      }
    }
  }

  /** Each step is a delay in ms and a status. The second step is for the copy. */
  @ParameterizedTest
  @CsvSource({
    "purchase, 6, 3200:200, done",
    "purchase, 9, 4000:409, StoreException",
    "purchase, 30, 8000:409 0:409, StoreException",
    "purchase, 30, 8000:200 0:409, done",
    "purchase, 30, 8000:200 0:503, done",
    "purchase, 30, 8000:409 3000:200, done",
    "purchase, 11, 8000:409 99000:200, UndecidedPurchaseException",
    "exchange, 11, 8000:409 99000:200, UndecidedPurchaseException",
    "read, 10, 5000:200 99000:200, done",
    "read, 3600, 9999000:200 0:400, StoreException"
  })
  @Tag("slow")
  @DisplayName("The only front end keeps its first attempt, also beside a copy with the same key")
  void keepsFirstAttempt(String call, int seconds, String script, String expected)
      throws Exception {
    List<String> steps = List.of(("0:200 " + script).split(" "));
    String address =
        frontEnds.start(exchange -> {
          String[] step = steps.get(frontEnds.keys.size() - 1).split(":", -1);
          frontEnds.stall(Duration.ofMillis(Long.parseLong(step[0])));
          boolean isRead = exchange.getRequestMethod().equals("GET");
          answer(Integer.parseInt(step[1]), isRead ? "{\"data\":[]}" : PLACED).send(exchange);
        });
    try (ToyStore store = new ToyStore(List.of(address), Duration.ofSeconds(seconds))) {
      assertThat(store.sales().pools()).isEmpty();
      boolean isRead = call.equals("read");
      Throwable thrown = catchThrowable(() -> call(store, call));

      assertThat(thrown == null ? "done" : thrown.getClass().getSimpleName()).isEqualTo(expected);
      assertThat(frontEnds.keys.subList(1, frontEnds.keys.size()))
          .hasSize(steps.size() - 1)
          .containsOnly(isRead ? "null" : "k");
    }
  }

  private static Object call(ToyStore store, String call) throws InterruptedException {
    return switch (call) {
      case "read" -> store.sales().pools();
      case "purchase" -> store.buy("T", 1, "k");
      default -> store.sales().tickets().exchange(0, null, ONE_TICKET, "k");
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Sun, 06 Nov 1994 08:51:37 GMT | Sun, 06 Nov 1994 08:49:37 GMT | PT2M",
        "Sun, 06 Nov 1994 08:00:00 GMT | Sun, 06 Nov 1994 08:49:37 GMT | PT0S",
        "Sun, 06 Nov 1994 08:51:37 GMT |                               | PT0S",
        "99999999999999999999999       |                               | PT999999999S",
        "soon                          |                               |"
      })
  @DisplayName("Retry-After can be a date, which counts by the sender's clock")
  void readsRetryAfter(String header, String date, Duration expected) {
    assertThat(RetryAfter.in(header, date)).isEqualTo(expected);
  }

  @Test
  @DisplayName("A refusal has the time until the date in Retry-After")
  void refusalHasTimeUntilDate() throws Exception {
    String address =
        frontEnds.start(answer(429, "{}", "Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT"));
    try (ApiHttpClient http = new ApiHttpClient()) {
      var result =
          new Transport(http, List.of(address), 0).attempt(at -> http.get(at, LIMIT), _ -> "");
      assertThat(((StoreResult.Refused<String>) result).retryAfter())
          .isGreaterThan(Duration.ofDays(365));
    }
  }

  @Test
  @DisplayName("Retry-After holds, also if another front end has failed since")
  void retryAfterOutlastsOtherFailures() throws Exception {
    String busy = frontEnds.start(answer(503, "{}", "Retry-After", "3600"));
    try (ToyStore store = new ToyStore(List.of(busy, frontEnds.start(answer(503, "{}"))), LIMIT)) {
      assertThatThrownBy(() -> store.product("Tux")).isInstanceOf(StoreException.class);
      // A front end that was too slow for its probe gets another request.
      assertThat(frontEnds.keys).hasSizeLessThanOrEqualTo(6);
    }
  }
}
