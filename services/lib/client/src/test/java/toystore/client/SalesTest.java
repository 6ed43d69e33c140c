package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.client.internal.TestFrontEnds.answer;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.TestFrontEnds;
import toystore.client.internal.Transport;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.SalesQuery;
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
    return frontEnds.start(exchange -> {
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

  private static String refund(int quantity, int remaining, String amount) {
    return """
    {'order_number':3,'number':1,'quantity':%d,'restock':true,'reason':null,'remaining':%d,
     'if_unused':true,'amount':%s,'pay_back':true,'time':'','name':'Tux','unit_price':1.5}\
    """
        .formatted(quantity, remaining, amount);
  }

  private static TestFrontEnds.Answer events(String... ids) {
    return data(
        Stream.of(ids)
            .map(id -> "{'id':'" + id + "','type':'later','data':{}}")
            .toList()
            .toString());
  }

  private static String pool(String name) {
    return "{'name':'"
        + name
        + "','quantity':1,'reserved':2,'sold':3,'limit':4,'state':'open','queue':true,'pace':5,'waiting':6,'version':7}";
  }

  @Test
  @DisplayName("The report and the takings count the days of the store's zone by default")
  void reportsUseTheZoneOfTheStore() throws Exception {
    var seller = data("{'zone':'Asia/Tokyo'}");
    Sales sales = store(seller, data("[]"), seller, data("[]")).sales();
    LocalDate day = LocalDate.of(2030, 1, 31);

    sales.takings(day);
    sales.report(SalesQuery.By.PRODUCT, day, null);

    assertThat(asked)
        .containsSubsequence(
            "/reports/takings?day=2030-01-31&zone=Asia%2FTokyo",
            "/reports/sales?by=product&from=2030-01-31&zone=Asia%2FTokyo");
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
        .isEqualTo(
            new Pool(
                "a/b",
                1,
                2,
                3,
                4,
                null,
                null,
                SaleState.OPEN,
                true,
                5,
                6,
                7,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
    assertThatThrownBy(() -> sales.pool("")).isInstanceOf(UnsendableTextException.class);
    assertThat(asked).containsExactly("/pools", "/pools?after=A%20b", "/pools/a%2Fb");
  }

  @Test
  @DisplayName("Waiting for a turn outlasts a failure, and ends with the first other state")
  void awaitsTheTurn() throws Exception {
    String address = frontEnd(checkout("waiting"), error(503, ""), checkout("reserved"));
    try (ApiHttpClient http = new ApiHttpClient()) {
      Sales withoutRetries =
          new Sales(new Calls(new Transport(http, List.of(address), 0), LONG, false));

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
  @DisplayName("Each event has the class of its type, and an unknown type stops no reader")
  void eventsAreTyped() throws Exception {
    String events =
        """
        [{'id':'1','type':'pool.drawn','time':'t','data':{'name':'Hall','seed':'ab','entries':2}},
         {'id':'2','type':'order.refunded','time':'t','data':%s},
         {'id':'3','type':'checkout.paused','time':'t','data':{'state':'paused'}}]
        """
            .formatted(refund(0, 2, "6.20"));

    List<FeedEvent> read = store(data(events)).sales().feed("0").poll(9);

    assertThat(read.get(0))
        .isEqualTo(new FeedEvent("1", "pool.drawn", new Draw("Hall", "ab", 2), "t"));
    assertThat(((Refund) read.get(1).data()).amount()).hasToString("6.20");
    assertThat(read.get(2).data()).isInstanceOf(FeedEvent.Unknown.class);
    assertThat(asked).containsExactly("/events?after=0&limit=9");
  }

  @Test
  @DisplayName("The feed outlasts an outage and an empty page, and goes on after its last event")
  void feedOutlastsAnOutage() throws Exception {
    var start = data("[]", "Link", "</events?after=0>; rel=next");
    String address = frontEnd(start, events("1", "2", "3"), error(503, ""), events(), events("4"));
    try (ApiHttpClient http = new ApiHttpClient()) {
      Calls withoutRetries = new Calls(new Transport(http, List.of(address), 0), LONG, false);
      Feed feed = new Sales(withoutRetries).feed("now");

      assertThat(List.of(feed.take(), feed.poll(1).getFirst(), feed.take(), feed.take()))
          .map(FeedEvent::id)
          .containsExactly("1", "2", "3", "4");
    }
    assertThat(asked)
        .map(path -> path.split("[=&]", -1)[1])
        .containsExactly("now", "0", "3", "3", "3");
  }

  @Test
  @DisplayName(
      "After a long page, the feed asks for the next one early, and trusts no old empty one")
  void feedReadsAhead() throws Exception {
    String padding = "x".repeat(40_000);
    Function<String, TestFrontEnds.Answer> longPage =
        id ->
            data(
                "[{'id':'" + id + "','type':'later','data':{'text':'" + padding + "'}}]",
                "Link",
                "</events?after=" + id + ">; rel=next");
    Feed feed =
        store(
                longPage.apply("1"),
                longPage.apply("2"),
                events(),
                longPage.apply("3"),
                error(400, ""),
                events("4"))
            .sales()
            .feed("0");

    assertThat(feed.poll(1)).map(FeedEvent::id).containsExactly("1");
    await().until(() -> asked.size() == 2);
    assertThat(feed.poll(1)).map(FeedEvent::id).containsExactly("2");
    await().until(() -> asked.size() == 3);
    assertThat(feed.poll(1)).map(FeedEvent::id).containsExactly("3");
    await().until(() -> asked.size() == 5);
    assertThat(feed.poll(2)).map(FeedEvent::id).containsExactly("4");

    assertThat(asked)
        .map(path -> path.split("[=&]", -1)[1])
        .containsExactly("0", "1", "2", "2", "3", "3");
  }

  @Test
  @DisplayName("The feed ends if its cursor is lost or archived, or if the client is closed")
  void feedEnds() throws Exception {
    ToyStore store =
        store(
            error(410, ""),
            answer(410, "{\"error\":{\"message\":\"in any words\",\"requested\":\"0\"}}"),
            answer(410, "{\"error\":{\"message\":\"order 0 is archived\"}}"));
    Feed feed = store.sales().feed("7");

    for (boolean archived : List.of(false, true, true)) {
      assertThatThrownBy(feed::take)
          .isInstanceOfSatisfying(
              PlaceLostException.class, e -> assertThat(e.archived()).isEqualTo(archived));
    }
    store.close();
    assertThatThrownBy(feed::take).hasMessageContaining("closed");
  }

  @Test
  @DisplayName("A cancellation has its amount")
  void cancellationHasItsAmount() throws Exception {
    Sales sales = store(data(refund(1, 2, "1.50"))).sales();

    assertThat(sales.cancel(3, "p", 1, true, null, "a").amount()).hasToString("1.50");
  }

  @Test
  @DisplayName("An order has its cancelled units, also if a replica without a leader has answered")
  void orderHasItsCancelledUnits() throws Exception {
    var order = data("{'number':3,'name':'Tux','quantity':2,'unit_price':1.5,'placed_at':''}");
    ToyStore store = store(order, data("[{'order_number':3,'quantity':2}]"), order, data("[]"));

    assertThat(store.order(3).orElseThrow().cancelled()).isEqualTo(2);
    assertThat(store.order(3).orElseThrow().cancelled()).isZero();
  }

  @Test
  @DisplayName("A purchase for a customer that gets no verdict is undecided, and has its key")
  void purchaseForCustomerIsUndecided() throws Exception {
    ToyStore store = store(error(500, ""));

    assertThatThrownBy(() -> store.buyFor("ada", "Tux", 1, "k"))
        .isInstanceOfSatisfying(
            UndecidedPurchaseException.class, e -> assertThat(e.key()).isEqualTo("k"));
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
                    .isEqualTo(
                        new Refusal(
                            Refusal.Reason.NOT_OPEN, null, null, null, time, null, null, null)));
  }

  @Test
  @DisplayName("A sold-out purchase has a refusal, although the store names no reason")
  void soldOutPurchaseHasARefusal() throws Exception {
    ToyStore store = store(error(409, ""));

    assertThatThrownBy(() -> store.buy("Tux", 1))
        .isInstanceOfSatisfying(
            StoreException.class,
            e -> assertThat(e.refusal()).isEqualTo(Refusal.of(Refusal.Reason.OUT_OF_STOCK)));
  }

  @Test
  @DisplayName("The message of a newcomer's mistake names the text that is wrong")
  void mistakesAreNamed() throws Exception {
    ToyStore store = store(error(404, ",'requested':'Hal'"));

    assertThatThrownBy(() -> store.change(ProductChange.set("Seat").withPools("Hal")))
        .hasMessageEndingWith("(requested: Hal)");
    assertThatThrownBy(() -> ToyStore.connect("127.0.0.1:12503"))
        .hasMessageContaining("must be like http://127.0.0.1:12503");
    assertThatThrownBy(() -> Price.of("12,50")).hasMessageContaining("like 12.50, not '12,50'");
  }
}
