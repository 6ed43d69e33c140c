package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static toystore.client.internal.TestFrontEnds.answer;

import com.sun.net.httpserver.Headers;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.client.internal.TestFrontEnds;
import toystore.protocol.api.Basket;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.UnsendableTextException;

/** The headers that a shop adds, and the id that the store gives a request. */
class HeadersTest {
  private static final String ID = "X-Request-Id";

  @AutoClose private final TestFrontEnds frontEnds = new TestFrontEnds();
  private final List<Headers> received = new CopyOnWriteArrayList<>();

  /** A client of one front end, which gives these answers in turn, and then repeats the last. */
  private ToyStore store(Duration limit, TestFrontEnds.Answer... answers) throws IOException {
    String address =
        frontEnds.start(exchange -> {
          received.add(exchange.getRequestHeaders());
          answers[Math.min(received.size(), answers.length) - 1].send(exchange);
        });
    return new ToyStore(List.of(address), limit);
  }

  private ToyStore store(TestFrontEnds.Answer... answers) throws IOException {
    return store(Duration.ofMinutes(1), answers);
  }

  private static TestFrontEnds.Answer error(int status) {
    return answer(status, "{\"error\":{\"message\":\"because\",\"request_id\":\"r-7\"}}");
  }

  private List<String> values(String header) {
    return received.stream().map(headers -> headers.getFirst(header)).toList();
  }

  @Test
  @DisplayName("Each kind of request has the headers, and its exception has the store's id")
  void everyRequestHasTheHeaders() throws Exception {
    var count = new AtomicInteger();
    try (ToyStore store =
        store(error(400)).withHeaders(() -> Map.of(ID, "" + count.addAndGet(1)))) {
      Basket basket = Basket.of(new Basket.Line("Tux", 1));
      for (ThrowingCallable call :
          List.<ThrowingCallable>of(
              store::products,
              () -> store.buy("Tux", 1),
              () -> store.change(ProductChange.retire("Tux")),
              () -> store.sales().create(basket.confirmedAtOnce(), "k"),
              () -> store.sales().release("c"),
              () -> store.sales().takings(LocalDate.EPOCH, ZoneOffset.UTC),
              () -> store.sales().tickets().ofOrder(1, "proof"))) {
        assertThat(catchThrowableOfType(StoreException.class, call).requestId()).isEqualTo("r-7");
      }
      assertThat(store.health().canBuy()).isFalse();
    }
    assertThat(values(ID)).containsExactly("1", "2", "3", "4", "5", "6", "7", "8");
    assertThat(values("Order-Proof")).containsOnlyOnce("proof");
  }

  @Test
  @DisplayName("The shop's code does not run again between the attempts of a purchase")
  void retriesHaveTheSameHeaders() throws Exception {
    var count = new AtomicInteger();
    try (ToyStore store = store(error(503), answer(200, "{\"data\":{\"order_number\":7}}"))) {
      store.withHeaders(() -> Map.of(ID, "" + count.addAndGet(1))).buy("Tux", 1);
    }
    assertThat(values(ID)).containsExactly("1", "1");
  }

  @Test
  @DisplayName(
      "Later headers add to earlier ones, null leaves one out, and the first client has none")
  void headersAddUp() throws Exception {
    try (ToyStore plain = store(answer(200, "{\"data\":[]}"))) {
      ToyStore first = plain.withHeaders(() -> Map.of(ID, "a", "traceparent", "t"));
      first.withHeaders(() -> Map.of("x-request-id", "b")).products();
      first.withHeaders(() -> Collections.singletonMap("x-request-id", null)).products();
      plain.products();
    }
    assertThat(values(ID)).containsExactly("b", null, null);
    assertThat(values("traceparent")).containsExactly("t", "t", null);
  }

  @Test
  @DisplayName("A feed that reads ahead takes the headers from the thread of its reader")
  void feedAsksInTheCallingThread() throws Exception {
    String page = "{\"data\":[]}" + " ".repeat(40_000);
    try (ToyStore store =
        store(answer(200, page, "Link", "</events?after=9>; rel=\"next\""))
            .withHeaders(() -> Map.of(ID, "" + Thread.currentThread().threadId()))) {
      store.sales().feed(null).poll(1);
      await().until(() -> received.size() == 2);
    }
    assertThat(values(ID)).containsOnly("" + Thread.currentThread().threadId());
  }

  @ParameterizedTest
  @CsvSource({
    "Idempotency-Key, k, only the client may send",
    "AUTHORIZATION, Bearer t, only the client may send",
    "order-proof, p, only the client may send",
    "Content-Type, text/plain, only the client may send",
    "Accept-Encoding, gzip, only the client may send",
    "If-None-Match, *, only the client may send",
    "Host, shop.example, only the client may send",
    "two words, v, one word",
    "'', v, one word",
    "X-Name, Zoë, printable ASCII",
    "X-Name, 'a\nb', printable ASCII",
    "X-Name, ' a', space"
  })
  @DisplayName("A header that changes the request, or that would arrive changed, is not sent")
  void refusesHeaders(String name, String value, String why) throws Exception {
    try (ToyStore store = store(error(400)).withHeaders(() -> Map.of(name, value))) {
      assertThatThrownBy(() -> store.buy("Tux", 1))
          .isInstanceOf(UnsendableTextException.class)
          .hasMessageContaining(why);
    }
    assertThat(received).isEmpty();
  }

  @Test
  @DisplayName("A request whose last attempt has no answer keeps the id of the earlier answer")
  void keepsTheIdOfTheLastAnswer() throws Exception {
    try (ToyStore store = store(Duration.ofSeconds(3), error(503), answer(502, ""))) {
      assertThat(catchThrowableOfType(StoreException.class, store::products).requestId())
          .isEqualTo("r-7");
    }
  }

  @Test
  @DisplayName("An answer that is not the store's has no id")
  void proxyGivesNoId() throws Exception {
    try (ToyStore store = store(answer(403, "<html>"))) {
      assertThat(catchThrowableOfType(StoreException.class, store::products).requestId()).isNull();
    }
  }
}
