package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.client.TestFrontEnds.answer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.FullCancellation;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.UnsendableTextException;

@Execution(ExecutionMode.CONCURRENT)
class SalesTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final TestFrontEnds frontEnds = new TestFrontEnds();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final List<ToyStore> stores = new ArrayList<>();

  @AfterEach
  void close() {
    stores.forEach(ToyStore::close);
    frontEnds.close();
  }

  /** A front end that gives these answers in turn, and then repeats the last one. */
  private String frontEnd(TestFrontEnds.Answer... answers) throws IOException {
    return frontEnds.start(
        exchange -> {
          asked.add(exchange.getRequestURI().toString());
          answers[Math.min(asked.size(), answers.length) - 1].send(exchange);
        });
  }

  private ToyStore store(TestFrontEnds.Answer... answers) throws IOException {
    stores.add(new ToyStore(List.of(frontEnd(answers)), LONG));
    return stores.getLast();
  }

  private static TestFrontEnds.Answer data(String json, String... headers) {
    return answer(200, "{\"data\":" + json.replace('\'', '"') + "}", headers);
  }

  private static TestFrontEnds.Answer error(int status, String fields) {
    return answer(status, ("{'error':{'message':'because'" + fields + "}}").replace('\'', '"'));
  }

  private static TestFrontEnds.Answer checkout(String state) {
    return data("{'id':'c','state':'" + state + "','total':1,'lines':[],'ahead':0}");
  }

  private static String pool(String name) {
    return "{'name':'"
        + name
        + "','quantity':1,'reserved':2,'sold':3,'limit':4,'state':'open','queue':true,'pace':5,'waiting':6,'version':7}";
  }

  @Test
  @DisplayName("Pools are read page by page, and their names are encoded")
  void readsPools() throws Exception {
    Sales sales =
        store(
                data("[" + pool("A b") + "]", "Link", "</pools?after=A%20b>; rel=next"),
                data("[" + pool("C") + "]"),
                data(pool("a/b")))
            .sales();

    assertThat(sales.pools()).map(Pool::name).containsExactly("A b", "C");
    assertThat(sales.pool("a/b"))
        .isEqualTo(new Pool("a/b", 1, 2, 3, 4, null, null, SaleState.OPEN, true, 5, 6, 7));
    assertThatThrownBy(() -> sales.pool("")).isInstanceOf(UnsendableTextException.class);
    assertThat(asked).containsExactly("/pools", "/pools?after=A%20b", "/pools/a%2Fb");
  }

  @Test
  @DisplayName("Waiting for a turn outlasts a failure, and ends with the first other state")
  void awaitsTheTurn() throws Exception {
    String address = frontEnd(checkout("waiting"), error(503, ""), checkout("reserved"));
    try (ApiHttpClient http = new ApiHttpClient()) {
      Sales withoutRetries = new Sales(new StoreClient(http, List.of(address), 0), LONG, false);

      assertThat(withoutRetries.awaitTurn("c", LONG).state()).isEqualTo(Checkout.State.RESERVED);
    }
    assertThat(asked).hasSize(3);
  }

  @Test
  @DisplayName("A checkout whose turn does not come in time is returned as waiting")
  void givesUpWaiting() throws Exception {
    Sales sales = store(checkout("waiting"), frontEnds::hang).sales();

    assertThat(sales.awaitTurn("c", Duration.ofMillis(700)).state())
        .isEqualTo(Checkout.State.WAITING);
  }

  @Test
  @DisplayName("Waiting for a turn fails if the store no longer knows the checkout")
  void waitingEndsWithARefusal() throws Exception {
    Sales sales = store(checkout("waiting"), error(404, "")).sales();

    assertThatThrownBy(() -> sales.awaitTurn("c", LONG))
        .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.status()).isEqualTo(404));
  }

  @Test
  @DisplayName("The full feed has times, draws and full cancellations")
  void readsTheFullFeed() throws Exception {
    String time = "2027-01-08T09:00:00Z";
    Sales sales =
        store(
                data(
                    """
        [{'id':'1','type':'pool.drawn','time':'%s','data':{'name':'Hall','seed':'ab','entries':2}},
         {'id':'2','type':'order.cancelled','time':'%s','data':{'order_number':3,'quantity':1,
          'restock':true,'reason':null,'remaining':0,'name':'Tux','unit_price':1.5,'customer':'ann'}}]
        """
                        .formatted(time, time)))
            .sales();

    assertThat(sales.fullEvents("0", 9))
        .containsExactly(
            new FeedEvent("1", "pool.drawn", new Draw("Hall", "ab", 2), time),
            new FeedEvent(
                "2",
                "order.cancelled",
                new FullCancellation(3, 1, true, null, 0, "Tux", new Price(150), null, "ann"),
                time));
    assertThat(asked).containsExactly("/events?view=full&after=0&limit=9");
  }

  @Test
  @DisplayName("A purchase without a customer says why a sale time refuses it")
  void purchaseHasItsRefusal() throws Exception {
    String time = "2027-01-08T09:00:00Z";
    ToyStore store = store(error(409, ",'reason':'not_open','opens_at':'" + time + "'"));

    assertThatThrownBy(() -> store.buy("Tux", 1))
        .isInstanceOfSatisfying(
            StoreException.class,
            e ->
                assertThat(e.refusal())
                    .isEqualTo(new Refusal(Refusal.Reason.NOT_OPEN, null, null, null, time, null)));
  }
}
