package toystore.tests.system.sales;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static toystore.tests.system.sales.RandomCheckoutsTest.expect;

import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.client.Sales;
import toystore.client.Tickets;
import toystore.client.ToyStore;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.Ticket;
import toystore.protocol.api.TicketEvent;
import toystore.tests.support.http.EventReader;
import toystore.tests.system.FeedSums;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;
import toystore.tests.system.UsedTickets;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Tickets through a whole store. Each test has its own two evenings, a pass that takes two places
 * of each for 30.00, and a poster without a pool.
 */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class TicketApiTest {
  private final String run = UUID.randomUUID().toString();
  private final String friday = "Friday " + run;
  private final String saturday = "Saturday " + run;
  private final String pass = "Pass " + run;
  private final String poster = "Poster " + run;

  private final TestStore store;
  private final ToyStore client;
  private final Sales sales;
  private final Tickets tickets;

  TicketApiTest(TestStore store) {
    this.store = store;
    this.client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1));
    this.sales = client.sales();
    this.tickets = sales.tickets();
  }

  @BeforeEach
  void addEvent() {
    change(
        """
        {'action':'add-pool','name':'%1$s','quantity':999},
        {'action':'add-pool','name':'%2$s','quantity':999},
        {'action':'add','name':'%3$s','price':30,'quantity':999,
         'uses':[{'name':'%1$s','quantity':2},{'name':'%2$s','quantity':2}]},
        {'action':'add','name':'%4$s','price':4,'quantity':999,'restock':'never'}
        """);
  }

  @AfterEach
  void retireEvent() {
    client.close();
    change(
        """
        {'action':'retire','name':'%3$s'},{'action':'retire','name':'%4$s'},
        {'action':'retire','name':'%1$s'},{'action':'retire','name':'%2$s'}
        """);
  }

  /** A new store refuses pools for a moment. */
  private void change(String changes) {
    String body =
        "{'user':'ada','changes':[" + changes.formatted(friday, saturday, pass, poster) + "]}";
    String key = UUID.randomUUID().toString();
    TestStore.Answer answer =
        await()
            .pollDelay(Duration.ZERO)
            .until(
                () -> post("/product-changes", body, "Idempotency-Key", key),
                made -> made.status() != 503);
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
  }

  private TestStore.Answer post(String path, String body, String... headers) {
    return store.post(path, body.replace('\'', '"'), headers);
  }

  private TestStore.Answer scan(String code, String at, String key) {
    return post(
        "/admissions", "{'code':'%s','at':'%s'}".formatted(code, at), "Idempotency-Key", key + run);
  }

  private TestStore.Answer returnUnused(long order, int unit) {
    return post(
        "/orders/" + order + "/cancellations",
        "{'quantity':1,'restock':true,'units':[%d],'if_unused':true}".formatted(unit));
  }

  private static String outcome(TestStore.Answer answer) {
    return answer.status() == 200
        ? answer.header("Idempotent-Replayed").isEmpty() ? "done" : "repeated"
        : answer.json().at("/error/reason").asString(answer.body());
  }

  private static List<Integer> numbers(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  @Test
  @DisplayName("Each kind of sale gives the proof that a read of its order shows")
  void salesGiveProofs() throws InterruptedException {
    Map<Long, String> proofs = new HashMap<>();
    for (String product : List.of(poster, pass)) {
      var bought = client.buy(product, 1, product);
      assertThat(client.buy(product, 1, product).proof()).isEqualTo(bought.proof());
      proofs.put(bought.orderNumber(), bought.proof());
    }
    var named = client.buyFor("ada", pass, 1, run);
    proofs.put(named.orderNumber(), named.proof());
    Basket.Line[] lines = {new Basket.Line(poster, 1), new Basket.Line(pass, 1)};
    Checkout reserved = sales.create(Basket.of(lines), run);
    assertThat(reserved.lines()).extracting(Checkout.Line::proof).containsOnlyNulls();
    Checkout confirmed = sales.confirm(reserved.id(), false);
    assertThat(sales.checkout(reserved.id())).isEqualTo(confirmed);
    var wish = ExchangeRequest.of(List.of(1), lines).withPaidBy("cash");
    Checkout exchanged = tickets.exchange(named.orderNumber(), named.proof(), wish, run).checkout();
    for (Checkout checkout : List.of(confirmed, exchanged)) {
      checkout.lines().forEach(line -> proofs.put(line.orderNumber(), line.proof()));
    }

    assertThat(proofs.values()).hasSize(7).doesNotContainNull().doesNotHaveDuplicates();
    for (var proof : proofs.entrySet()) {
      assertThat(client.order(proof.getKey()).orElseThrow().proof()).isEqualTo(proof.getValue());
    }
  }

  @ParameterizedTest
  @DisplayName("A write with another order's proof is refused, and a proof is no part of the body")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          cancellations     | done | {'quantity':1,'restock':true}
          cancellations     | done | {'quantity':0,'amount':1}
          exchanges         | done | {'units':[1],'lines':[{'name':'%s','quantity':1}]}
          tickets/1/replace | done | {}
          payouts           | already_refunded | {'paid_by':'cash'}
          """)
  void writesCheckProofs(String write, String withItsProof, String fields)
      throws InterruptedException {
    var meant = client.buy(pass, 1);
    String own = requireNonNull(meant.proof());
    String other = requireNonNull(client.buy(pass, 1).proof());
    String path = "/orders/" + meant.orderNumber() + "/" + write;
    String body = fields.formatted(pass);
    Function<String, TestStore.Answer> send =
        proof -> post(path, body, "Idempotency-Key", run, "Order-Proof", proof);
    List<Ticket> before = tickets.ofOrder(meant.orderNumber());

    assertThat(outcome(send.apply(other))).isEqualTo("wrong_order");
    assertThat(outcome(post("/orders/987654321/" + write, body, "Order-Proof", own)))
        .isEqualTo("wrong_order");
    assertThat(List.of("", "null", own + "," + own))
        .allSatisfy(proof -> assertThat(send.apply(proof).status()).isEqualTo(400));
    assertThat(tickets.ofOrder(meant.orderNumber())).isEqualTo(before);

    assertThat(outcome(send.apply(own))).isEqualTo(withItsProof);
    assertThat(outcome(post(path, body, "Idempotency-Key", run)))
        .isEqualTo(withItsProof.replace("done", "repeated"));
    assertThat(outcome(send.apply(other))).isEqualTo("wrong_order");
  }

  @Test
  @DisplayName("Each page of an order's tickets is refused with the proof of another order")
  void readChecksProof() throws Exception {
    var meant = client.buy(poster, 101);
    long number = meant.orderNumber();
    String other = client.buy(poster, 1).proof();

    assertThat(tickets.ofOrder(number, meant.proof()))
        .hasSize(101)
        .isEqualTo(tickets.ofOrder(number));
    expect("409 wrong_order", () -> tickets.ofOrder(number, other));
    expect("409 wrong_order", () -> tickets.ofOrder(number, other, number + "-100", 1));
    expect("409 wrong_order", () -> tickets.ofOrder(987_654_321, other));
    expect("400", () -> tickets.ofOrder(number, "null"));
  }

  @Test
  @DisplayName("A checkout has tickets once it is confirmed, and links lead through all its lines")
  void linksLeadThroughAllTickets() throws InterruptedException {
    String id =
        sales.create(Basket.of(new Basket.Line(poster, 101), new Basket.Line(pass, 3)), run).id();
    assertThat(tickets.ofCheckout(id)).isEmpty();
    Long first = sales.confirm(id, false).lines().getFirst().orderNumber();
    assertThat(first).isNotNull();

    List<Ticket> all = tickets.ofCheckout(id);

    assertThat(all).map(Ticket::code).hasSize(104).doesNotHaveDuplicates();
    assertThat(all.subList(0, 101)).isEqualTo(tickets.ofOrder(first));
    assertThat(all.subList(100, 104))
        .map(Ticket::orderNumber, Ticket::unit, Ticket::name)
        .containsExactly(
            tuple(first, 101, poster),
            tuple(first + 1, 1, pass),
            tuple(first + 1, 2, pass),
            tuple(first + 1, 3, pass));
    // Pages end inside a line, at the end of a line, and at the end of the list.
    for (int limit : List.of(51, 52, 101)) {
      List<String> codes = new ArrayList<>();
      for (String next = "/checkouts/" + id + "/tickets?limit=" + limit; !next.isEmpty(); ) {
        TestStore.Answer page = store.get(store.frontEnd() + next);
        assertThat(page.json().get("data")).as("%s", page).hasSizeBetween(1, limit);
        codes.addAll(page.json().findValuesAsString("code"));
        next = page.header("Link").replaceAll("<|>.*", "");
      }
      assertThat(codes).isEqualTo(all.stream().map(Ticket::code).toList());
    }
  }

  @Test
  @DisplayName("A ticket is admitted at the pools that it took, however its code is typed")
  void placesAreThoseOfTheSale() throws Exception {
    String code = tickets.ofOrder(store.buy(pass, 1)).getFirst().code();
    String picked = tickets.ofOrder(store.buy(poster, 1)).getFirst().code();
    change(
        """
        {'action':'set','name':'%3$s','allow_oversell':true,'uses':[]},
        {'action':'set','name':'%4$s','allow_oversell':true,'uses':[{'name':'%1$s','quantity':1}]},
        {'action':'set','name':'%1$s','closes_at':'2001-01-01T00:00:00Z'}
        """);
    String typed =
        " " + code.toLowerCase(Locale.ROOT).replace('1', 'l').replaceAll("....", "$0-") + " ";

    assertThat(tickets.ticket(typed).admissions()).isEmpty();
    expect("409 wrong_place", () -> tickets.admit(code, pass, run));
    expect("409 wrong_place", () -> tickets.admit(picked, friday, run));
    assertThat(tickets.admit(typed, friday, run))
        .extracting(Ticket::code, Ticket::places)
        .containsExactly(code, 2);
    assertThat(tickets.admit(code, saturday, "next day" + run).admissions())
        .map(Ticket.Admission::at)
        .containsExactly(friday, saturday);
    assertThat(tickets.admit(picked, poster, "picked" + run).places()).isEqualTo(1);
    assertThat(tickets.admitted(friday)).isEqualTo(new AdmissionCount(friday, 1, 2));
  }

  @Test
  @DisplayName("Of many doors that scan one code at once, exactly one admits it")
  void oneOfManyDoorsAdmits() throws InterruptedException {
    String code = tickets.ofOrder(store.buy(pass, 1)).getFirst().code();

    assertThat(
            ParallelTasks.forEach(numbers(16), door -> outcome(scan(code, friday, "door " + door)))
                .values())
        .containsOnly("done", "already_admitted")
        .containsOnlyOnce("done");
    assertThat(
            ParallelTasks.forEach(numbers(16), _ -> outcome(scan(code, saturday, "one key")))
                .values())
        .containsOnly("done", "repeated")
        .containsOnlyOnce("done");
    assertThat(tickets.ticket(code).admissions()).hasSize(2);
  }

  @Test
  @DisplayName("A ticket that is scanned and returned at once gets in or is refunded, never both")
  void scanRacesWithRefund() throws InterruptedException {
    long order = store.buy(pass, 12);
    List<Ticket> sold = tickets.ofOrder(order);

    var outcomes =
        ParallelTasks.forEach(
            numbers(2 * sold.size()),
            i ->
                outcome(
                    i % 2 == 0
                        ? scan(sold.get(i / 2).code(), friday, "door " + i)
                        : returnUnused(order, i / 2 + 1)));

    List<Ticket> after = tickets.ofOrder(order);
    for (int i = 0; i < sold.size(); i++) {
      boolean valid = after.get(i).state() == Ticket.State.VALID;
      assertThat(outcomes.get(2 * i) + ", " + outcomes.get(2 * i + 1))
          .isEqualTo(valid ? "done, already_admitted" : "cancelled, done");
      assertThat(after.get(i).admissions()).hasSize(valid ? 1 : 0);
    }
    assertThat(sales.pool(friday).quantity()).isEqualTo(999 - tickets.admitted(friday).places());
  }

  @Test
  @DisplayName(
      "The feed and its stream have tickets, amounts and proofs without a parameter, and no code")
  void feedHasEverything() throws Exception {
    long order = store.buy(poster, 2);
    String start = sales.endOfFeed();
    UsedTickets used = UsedTickets.of(sales, order);
    Refund money = tickets.refund(order, null, RefundRequest.ofAmount(new BigDecimal("0.50")), run);
    used.api().undo(used.tickets().getFirst().code(), poster, run);

    List<FeedEvent> all = sales.feed(start).poll(99);
    String proof = client.order(order).orElseThrow().proof();

    assertThat(all)
        .map(FeedEvent::type, FeedEvent::data)
        .containsExactly(
            tuple("ticket.admitted", new TicketEvent(order, 1, poster, 1, null, proof)),
            tuple("ticket.admitted", new TicketEvent(order, 2, poster, 1, null, proof)),
            tuple("ticket.replaced", new TicketEvent(order, 1, null, null, null, proof)),
            tuple("ticket.undone", new TicketEvent(order, 2, poster, 1, null, proof)),
            tuple("order.cancelled", used.refund()),
            tuple("order.refunded", money),
            tuple("ticket.undone", new TicketEvent(order, 1, poster, 1, null, proof)));
    assertThat(money.proof()).isNotNull().isEqualTo(proof);
    for (String path :
        List.of("/events?after=" + start, "/orders/" + order + "/cancellations?limit=9")) {
      assertThat(data(path))
          .isEqualTo(data(path + "&view=full"))
          .isEqualTo(data(path + "&view=all"));
    }
    try (HttpClient http = HttpClient.newHttpClient();
        EventReader stream =
            new EventReader(http, store.frontEnd() + "/streams/events", "Last-Event-ID", start)) {
      for (FeedEvent event : all) {
        String data = new String(Json.toJson(event), UTF_8);
        assertThat(stream.next()).isEqualTo(new EventReader.Event(event.id(), event.type(), data));
      }
      tickets.replace(order, null, 1, run);
      assertThat(stream.next()).extracting(EventReader.Event::name).isEqualTo("ticket.replaced");
    }
  }

  @Test
  @DisplayName("The report counts each amount, and no order gives back more than its total")
  void reportCountsAmounts() throws Exception {
    long order = store.buy(pass, 3);

    tickets.refund(order, null, RefundRequest.ofAmount(new BigDecimal("50.01")), "evening");
    assertReported(0, "50.01");
    tickets.refund(
        order,
        null,
        RefundRequest.ofQuantity(2, true).withAmount(new BigDecimal("25")).withoutPayingBack(),
        "cash");
    assertReported(2, "75.01");
    sales.cancel(order, null, 1, false, null, "rest");
    assertReported(3, "88.34");

    assertThat(tickets.refunds(order).getLast().amount()).isEqualByComparingTo("13.33");
    expect(
        "409 too_much",
        () -> tickets.refund(order, null, RefundRequest.ofAmount(new BigDecimal("1.67")), run));
    FeedSums.assertReported(path -> store.get(store.frontEnd() + path));
    store.assertExact();
  }

  private void assertReported(long cancelled, String refunded) throws InterruptedException {
    BigDecimal in = new BigDecimal("90.00");
    BigDecimal out = new BigDecimal(refunded);
    assertThat(sales.report(new SalesQuery(SalesQuery.By.PRODUCT, null, null, ZoneOffset.UTC)))
        .filteredOn(row -> row.name().equals(pass))
        .containsExactly(new SalesRow(null, pass, 3, cancelled, in, out, in.subtract(out)));
  }

  private JsonNode data(String path) {
    return store.get(store.frontEnd() + path).json().get("data");
  }

  @Test
  @DisplayName("An exchange credits the value, and the takings have the difference under its label")
  void exchangeSettlesTheDifference() throws InterruptedException {
    String till = run.substring(0, 8);
    String order = "/orders/" + client.buy(pass, 2).orderNumber();
    String refund = "{'quantity':0,'amount':5,'paid_by':'" + till + "'}";
    assertThat(post(order + "/cancellations", refund).body()).contains("\"pay_back\":false");
    String body =
        "{'units':[1],'lines':[{'name':'%s','quantity':1}],'paid_by':'%s'}".formatted(poster, till);

    JsonNode made = post(order + "/exchanges", body).json().get("data");

    assertThat(made.get("difference").decimalValue()).isEqualByComparingTo("-23.50");
    assertThat(data(order + "/tickets").findValues("value"))
        .map(JsonNode::asDouble)
        .containsExactly(0.0, 27.5);
    assertThat(data("/checkouts/" + made.at("/checkout/id").asString()))
        .isEqualTo(made.get("checkout"));
    assertThat(data("/pools/" + ApiPaths.encode(friday)).get("quantity").asInt()).isEqualTo(997);
    assertThat(outcome(post(order + "/exchanges", body))).isEqualTo("cancelled");
    // The test may run at midnight.
    assertThat(
            data(order + "/cancellations?view=all").findValuesAsString("time").stream()
                .map(time -> time.substring(0, 10))
                .distinct()
                .flatMap(day -> data("/reports/takings?day=" + day).valueStream())
                .filter(row -> row.path("paid_by").asString().equals(till))
                .mapToDouble(row -> row.get("net").asDouble())
                .sum())
        .isEqualTo(-28.5);
  }
}
