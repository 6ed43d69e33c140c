package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.client.TestFrontEnds.answer;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.Order;
import toystore.protocol.api.SalesQuery;

/** The client behind firewalls and proxies. */
@Execution(ExecutionMode.CONCURRENT)
class RetriesTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String PLACED = "{\"data\":{\"order_number\":7}}";
  private static final int KEPT = 30;

  private final TestFrontEnds frontEnds = new TestFrontEnds();

  @AfterEach
  void close() {
    frontEnds.close();
  }

  @ParameterizedTest
  @CsvSource({"1,purchase", "2,purchase", "1,report", "2,report"})
  @DisplayName("A call outlasts the silent loss of all kept connections")
  void outlastsDroppedConnections(int addresses, String call) throws Exception {
    AtomicInteger arrived = new AtomicInteger();
    CompletableFuture<Boolean> allOpen = new CompletableFuture<>();
    String address =
        frontEnds.start(
            exchange -> {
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

  @Test
  @DisplayName("The only front end gets a second attempt with the same key, and all the time")
  void slowFrontEndIsInterruptedOnce() throws Exception {
    String address =
        frontEnds.start(
            exchange -> {
              frontEnds.stall(Duration.ofMillis(frontEnds.keys.size() == 1 ? 60_000 : 3_500));
              answer(200, PLACED).send(exchange);
            });
    try (ToyStore store = new ToyStore(List.of(address), LIMIT)) {
      assertThat(store.buy("Tux", 1, "k").orderNumber()).isEqualTo(7);
      assertThat(frontEnds.keys).hasSizeLessThanOrEqualTo(2).containsOnly("k");
    }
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
      var result = new StoreClient(http, List.of(address), 0).order(1, Deadline.in(LIMIT));
      assertThat(((StoreResult.Refused<Order>) result).retryAfter())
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
