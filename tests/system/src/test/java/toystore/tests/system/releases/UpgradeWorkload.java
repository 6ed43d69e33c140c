package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.Expected;
import toystore.tests.system.releases.HostFrontEnd.Call;

/**
 * One round of a seller's work, which two front ends share. What one of them does must bind the
 * other, whichever release they and the replicas run. The constructor sells, and {@link #refund}
 * takes back, so nodes can be upgraded between the two.
 *
 * <p>Each round has its own products: its number replaces the # in a name.
 */
final class UpgradeWorkload {
  /** The orders of a finished round. */
  static final int ORDERS = 11;

  static final int POOLS = 3;

  private static final String FAR = "2999-01-01T00:00:00Z";
  private static final String PAST = "2001-01-01T00:00:00Z";

  private final String round;
  private final HostFrontEnd first;
  private final HostFrontEnd second;
  private final String ferry;
  private final String tour;
  private final String paidOnline;
  private final String paidInCash;

  UpgradeWorkload(int round, HostFrontEnd first, HostFrontEnd second) throws IOException {
    this.round = Integer.toString(round);
    this.first = first;
    this.second = second;
    sellFromAPool();
    obeySaleTimes();
    waitInAQueue();
    first.data(
        change(
            "{'action':'add','name':'Ferry#','price':10,'quantity':99}",
            "{'action':'add','name':'Tour#','price':20,'quantity':9}",
            "{'action':'add-pool','name':'Recital#','quantity':4,'starts_at':'" + FAR + "'}",
            member("Stalls#", 20, "Recital#", 1)));
    ferry = "/orders/" + second.data(buy("Ferry#", 5, "")).get("order_number");
    tour = orderOf(first.data(checkout("Tour#", 1, ",'confirm':true")));
    paidOnline = orderOf(first.data(checkout("Stalls#", 1, ",'confirm':true")));
    paidInCash = orderOf(second.data(checkout("Stalls#", 2, ",'confirm':true,'paid_by':'cash'")));
  }

  void refund() throws IOException {
    admitAndRefund();
    divideARefund();
    callOff();
  }

  private void sellFromAPool() throws IOException {
    second.data(
        change("{'action':'add','name':'Adult#','price':10,'quantity':100,'restock':'never'}"));
    // This puts the product into the cache before it has a pool.
    second.assertLeft(named("Adult#"), 100);
    first.data(
        change(
            "{'action':'add-pool','name':'Hall#','quantity':10}",
            "{'action':'set','name':'Adult#','uses':[{'name':'Hall#','quantity':1}]}",
            member("Family#", 30, "Hall#", 4)));
    second.assertLeft(named("Adult#"), 10);
    second.expect(404, buy("Hall#", 1, ""));
    first.data(buy("Family#", 1, ""));
    second.assertLeft(named("Adult#"), 6);

    String order = "/orders/" + repeated(buy("Adult#", 1, "")).get("order_number");
    second.data(buy("Adult#", 1, ",'customer':'ann'"));
    JsonNode paid = first.data(checkout("Adult#", 1, ""));
    JsonNode released = first.data(checkout("Adult#", 3, ""));
    second.assertLeft(named("Family#"), 0);
    assertNobodyBuys("Adult#", "out_of_stock");
    assertThat(second.data(end(paid, "confirm")).get("state").asString()).isEqualTo("confirmed");
    assertThat(second.data(end(released, "release")).get("state").asString()).isEqualTo("released");
    first.data(cancel(order, "'quantity':1,'restock':true,'amount':10"));
    second.assertLeft(named("Family#"), 1);

    first.data(change("{'action':'restock','name':'Hall#','quantity':4}"));
    second.assertLeft(named("Adult#"), 8);
    first.data(change("{'action':'set','name':'Hall#','limit':3}"));
    second.expect(400, buy("Adult#", 1, ""));
    assertThat(second.refusal(buy("Adult#", 3, ",'customer':'ann'"))).isEqualTo("limit_exceeded");
  }

  private void obeySaleTimes() throws IOException {
    JsonNode late = second.data(checkout("Adult#", 1, ",'customer':'late','expires_in':1"));
    first.data(
        change(
            "{'action':'set','name':'Adult#','closes_at':'" + PAST + "'}",
            "{'action':'add','name':'Later#','price':1,'quantity':9,'opens_at':'" + FAR + "'}",
            "{'action':'add','name':'Over#','price':1,'quantity':9,'closes_at':'" + PAST + "'}"));
    assertNobodyBuys("Later#", "not_open");
    assertNobodyBuys("Over#", "closed");
    second.assertLeft(named("Later#"), 9);
    second.assertLeft(named("Over#"), 9);
    second.awaitState(late, "expired");
    assertThat(second.refusal(Call.post(pathOf(late) + "/confirm", "{'if_expired':'retry'}")))
        .isEqualTo("expired");
  }

  private void waitInAQueue() throws IOException {
    first.data(
        change(
            "{'action':'add-pool','name':'Box#','quantity':1,'queue':true,'opens_at':'%s'}"
                .formatted(FAR),
            member("Seat#", 5, "Box#", 1)));
    JsonNode drawn = first.data(enter("drawn"));
    JsonNode leaving = first.data(enter("leaving"));
    assertThat(second.refusal(end(drawn, "confirm"))).isEqualTo("waiting");
    assertThat(second.data(end(leaving, "release")).get("state").asString()).isEqualTo("released");
    first.data(change("{'action':'set','name':'Box#','opens_at':'none'}"));
    second.awaitState(drawn, "reserved");

    JsonNode next = second.data(enter("next"));
    JsonNode last = first.data(enter("last"));
    assertNobodyBuys("Seat#", "others_waiting");
    assertThat(second.data(end(drawn, "confirm")).get("state").asString()).isEqualTo("confirmed");
    second.data(change("{'action':'restock','name':'Box#','quantity':1}"));
    second.expect(409, buy("Seat#", 1, ""));
    second.awaitState(next, "reserved");
    assertThat(first.get(pathOf(last)).get("state").asString()).isEqualTo("waiting");
    second.data(end(next, "release"));
    first.awaitState(last, "reserved");
  }

  private void admitAndRefund() throws IOException {
    assertReported("Ferry#", 5, 0, 0, 50);
    String code = first.data(Call.post(ferry + "/tickets/5/replace", "{}")).get("code").asString();
    assertThat(second.get(ferry + "/tickets").findValuesAsString("code")).endsWith(code);
    String scan = named("{'code':'" + code + "','at':'Ferry#','undo':%b}");
    assertHappensOnce(Call.post("/admissions", scan.formatted(false)), "already_admitted");
    assertHappensOnce(cancel(ferry, "'quantity':0,'amount':3,'once':'rain'"), "already_refunded");
    assertReported("Ferry#", 5, 0, 3, 47);

    String keep = ",'restock':false";
    first.data(cancel(ferry, "'quantity':2,'units':[1,2],'amount':7,'pay_back':false" + keep));
    Call one = cancel(ferry, "'quantity':1,'amount':10" + keep);
    assertThat(second.withHeader("Order-Proof", "0".repeat(16)).refusal(one.withNewKey()))
        .isEqualTo("wrong_order");
    assertThat(repeated(one).get("remaining").asInt()).isEqualTo(2);
    assertThat(repeated(one.withNewKey()).get("remaining").asInt()).isEqualTo(1);
    second.expect(409, one.withNewKey());
    second.data(Call.post("/admissions", scan.formatted(true)));
    assertThat(first.get(ferry + "/tickets").findValuesAsString("state"))
        .containsExactly("cancelled", "cancelled", "cancelled", "cancelled", "valid");
    assertThat(second.get(ferry + "/cancellations?view=all"))
        .map(made -> made.get("quantity").asInt(), made -> made.get("amount").asInt())
        .containsExactly(tuple(0, 3), tuple(2, 7), tuple(1, 10), tuple(1, 10));
    assertReported("Ferry#", 5, 4, 30, 20);
  }

  /** The shop has taken 20, and staff take 40 more. */
  private void divideARefund() throws IOException {
    String mixed = orderOf(second.data(exchange(tour, "Tour#", 3, "cash")).get("checkout"));
    var _ = repeated(cancel(mixed, "'quantity':3,'restock':true,'amount':60"));
    assertThat(refundsOf(mixed)).containsExactly("20 true", "40 false");
    assertThat(first.get(mixed + "/payouts").get("owed").asInt()).isEqualTo(40);
    second.assertLeft(named("Tour#"), 9);
  }

  private void callOff() throws IOException {
    Call swap = exchange(paidInCash, "Stalls#", 2, "card");
    String exchanged = orderOf(first.data(swap).get("checkout"));
    assertThat(orderOf(second.data(swap).get("checkout"))).isEqualTo(exchanged);
    second.assertLeft(named("Stalls#"), 0);

    Call callOff = Call.post(named("/pools/Recital#/call-off"), "{'fair_share':true}");
    await().pollInSameThread().until(() -> first.data(callOff).get("done").asBoolean());
    assertThat(second.get(named("/pools/Recital#")).get("state").asString()).isEqualTo("closed");
    assertThat(refundsOf(paidOnline)).containsExactly("20 true");
    assertThat(second.get(exchanged + "/payouts").get("owed").asInt()).isEqualTo(40);
    Call payout = Call.post(paidInCash + "/payouts", "{'paid_by':'cash'}");
    assertThat(repeated(payout).get("amount").asInt()).isEqualTo(20);
    second.expect(409, payout.withNewKey());
    assertReported("Stalls#", 5, 5, 100, 0);
  }

  /** The amounts of an order's refunds, and whether the shop pays them back. */
  private List<String> refundsOf(String order) throws IOException {
    return second
        .get(order + "/cancellations?view=all")
        .valueStream()
        .map(part -> part.get("amount").asInt() + " " + part.get("pay_back"))
        .toList();
  }

  /** Requires a finished round's refunds in the feed. The shop pays back these, and no others. */
  void assertRefundsAreIn(List<JsonNode> feed) {
    List<String> names = List.of(named("Ferry#"), named("Tour#"), named("Stalls#"));
    assertThat(feed)
        .map(event -> event.get("data"))
        .filteredOn(data -> names.contains(data.path("name").asString()))
        .filteredOn(data -> data.path("pay_back").asBoolean())
        .map(data -> data.get("amount").asInt())
        .containsExactly(3, 10, 10, 20, 20);
  }

  /** Reads the whole feed, which must be the same at both front ends. Places an order at each. */
  static List<JsonNode> feed(HostFrontEnd first, HostFrontEnd second) throws IOException {
    List<JsonNode> events = feed(first);
    assertThat(feed(second))
        .map(event -> event.get("id"))
        .startsWith(events.stream().map(event -> event.get("id")).toArray(JsonNode[]::new));
    return events;
  }

  private static List<JsonNode> feed(HostFrontEnd frontEnd) throws IOException {
    List<JsonNode> events = new ArrayList<>();
    // Buyers keep adding orders, so the feed may never have an empty page. This order is its end.
    Call last = Call.post("/orders", "{'name':'Tux','quantity':1}");
    JsonNode end = frontEnd.data(last).get("order_number");
    while (events.stream().noneMatch(event -> end.equals(event.at("/data/number")))) {
      String after = events.isEmpty() ? "" : "&after=" + events.getLast().get("id").asString();
      frontEnd.get("/events?view=all&limit=1000" + after).forEach(events::add);
    }
    return events;
  }

  /** The first front end sends a request, and the second must get the same answer with its key. */
  private JsonNode repeated(Call call) throws IOException {
    JsonNode answer = first.data(call);
    JsonNode again = second.data(call);
    // A later release can add fields.
    JsonNode shorter = answer.size() < again.size() ? answer : again;
    shorter
        .propertyNames()
        .iterator()
        .forEachRemaining(name -> assertThat(again.get(name)).as(name).isEqualTo(answer.get(name)));
    return answer;
  }

  private void assertHappensOnce(Call call, String reason) throws IOException {
    var _ = repeated(call);
    assertThat(second.refusal(call.withNewKey())).isEqualTo(reason);
  }

  /** Tries each way to buy. */
  private void assertNobodyBuys(String name, String reason) throws IOException {
    second.expect(409, buy(name, 1, ""));
    assertThat(second.refusal(buy(name, 1, ",'customer':'bob'"))).isEqualTo(reason);
    assertThat(second.refusal(checkout(name, 1, ""))).isEqualTo(reason);
  }

  private void assertReported(String name, int sold, int cancelled, int refunded, int net)
      throws IOException {
    Expected row =
        Expected.of("sold", sold, "cancelled", cancelled, "refunded", refunded, "net", net);
    for (HostFrontEnd frontEnd : List.of(first, second)) {
      assertThat(frontEnd.get(named("/reports/sales?by=product&product=" + name)))
          .as("%s", row)
          .singleElement()
          .matches(row::matches);
    }
  }

  private String named(String text) {
    return text.replace("#", round);
  }

  private Call change(String... changes) {
    return Call.post("/product-changes", named("{'changes':[" + String.join(",", changes) + "]}"));
  }

  private static String member(String name, int price, String pool, int units) {
    return "{'action':'add','name':'%s','price':%d,'quantity':99,'uses':[{'name':'%s','quantity':%d}]}"
        .formatted(name, price, pool, units);
  }

  private Call buy(String name, int quantity, String fields) {
    return Call.post(
        "/orders", "{'name':'%s','quantity':%d%s}".formatted(named(name), quantity, fields));
  }

  private Call checkout(String name, int quantity, String fields) {
    return Call.post("/checkouts", "{" + lines(name, quantity) + fields + "}");
  }

  private Call enter(String customer) {
    return checkout("Seat#", 1, ",'wait':true,'customer':'" + customer + "'");
  }

  private Call exchange(String order, String name, int quantity, String paidBy) {
    return Call.post(
        order + "/exchanges",
        "{'units':[1],%s,'paid_by':'%s'}".formatted(lines(name, quantity), paidBy));
  }

  private String lines(String name, int quantity) {
    return "'lines':[{'name':'%s','quantity':%d}]".formatted(named(name), quantity);
  }

  private static Call cancel(String order, String fields) {
    return Call.post(order + "/cancellations", "{" + fields + "}");
  }

  private static Call end(JsonNode checkout, String how) {
    return Call.post(pathOf(checkout) + "/" + how, "{}");
  }

  private static String pathOf(JsonNode checkout) {
    return "/checkouts/" + checkout.required("id").asString();
  }

  private static String orderOf(JsonNode checkout) {
    return "/orders/" + checkout.at("/lines/0/order_number");
  }
}
