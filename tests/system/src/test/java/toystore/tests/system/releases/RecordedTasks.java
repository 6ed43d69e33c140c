package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.releases.Transcript.Request;

/** Continues the admissions, exchanges and call-offs of one sale of {@link StoredDataRecorder}. */
final class RecordedTasks {
  /** How far the recorded exchanges have come. Each gives up the second of two tickets at 20. */
  static final List<String> EXCHANGES = List.of("begun", "halfway", "bought", "owed");

  /** The box office's second step of an exchange. It takes the id of the new checkout. */
  static final String CANCEL_OLD_TICKET =
      "{'quantity':1,'units':[2],'restock':true,'if_unused':true,'amount':0.00,'pay_back':false,"
          + "'reason':'exchange','once':'exchange:%s'}";

  private final Transcript transcript;
  private final List<Request> requests;
  private final String sale;
  private final String operator;

  RecordedTasks(Transcript transcript, List<Request> requests, String sale) {
    this.transcript = transcript;
    this.requests = requests;
    this.sale = sale;
    this.operator = requests.getLast().secret();
  }

  /**
   * The first guest is inside, and has a new code. Of the order's 90.00, the store has refunded
   * 2.50, then one of three tickets, and then 20.00.
   *
   * @param refundedValue whether the release has refunded that ticket's value, and not its price
   */
  void assertAdmissionsAndAmountsBind(boolean refundedValue) {
    String order = order("guests");
    String code = read(order + "/tickets").at("/0/code").asString();
    String scan = "{'code':'" + code + "','at':'" + sale + " Hall','undo':%b}";
    assertThat(outcome("/admissions", scan.formatted(false))).isEqualTo("already_admitted");
    assertThat(outcome("/admissions", scan.formatted(true))).isEqualTo("200");
    assertThat(outcome("/admissions", scan.formatted(false))).isEqualTo("200");

    assertThat(amounts(order)).containsExactly(2.5, refundedValue ? 29.17 : 30.0, 20.0);
    String refunds = order + "/cancellations";
    String amount = "{'quantity':0,'amount':%s}";
    assertThat(outcome(refunds, amount.formatted(refundedValue ? "38.34" : "37.51")))
        .isEqualTo("too_much");
    assertThat(outcome(refunds, amount.formatted(refundedValue ? "38.33" : "37.50")))
        .isEqualTo("200");
  }

  /**
   * Sends all steps of each exchange, as a box office of the release does. Each buyer gets the new
   * ticket, or else the money. Returns the number of new orders.
   *
   * @param keepsReservations false after a restore, which ends them
   */
  int assertExchangesEnd(boolean keepsReservations) {
    for (String stage : EXCHANGES) {
      String old = order("old-" + stage);
      String id = recorded("new-" + stage).get("id").asString();
      boolean getsTicket = stage.equals("bought") || (keepsReservations && !stage.equals("owed"));

      assertThat(outcome(old + "/cancellations", CANCEL_OLD_TICKET.formatted(id)))
          .as(stage)
          .isEqualTo(stage.equals("begun") ? "200" : "already_refunded");
      assertThat(outcome("/checkouts/" + id + "/confirm", "{'if_expired':'retry'}"))
          .as(stage)
          .isEqualTo(getsTicket ? "200" : stage.equals("owed") ? "released" : "expired");
      String credit =
          "{'quantity':0,'amount':20,'pay_back':%b,'once':'exchange-amount:%s'}"
              .formatted(!getsTicket, id);
      assertThat(outcome(old + "/cancellations", credit)).isEqualTo("200");

      assertThat(states(old)).containsExactly("valid", "cancelled");
      assertThat(amounts(old)).containsExactly(0.0, 20.0);
      if (getsTicket) {
        assertThat(states("/checkouts/" + id)).containsExactly("valid");
      }
    }
    return keepsReservations ? 2 : 0;
  }

  /** Today's command must recognise the two refunds of the release, and add the other two. */
  void assertCallOffEnds(ToyctlInTest toyctl) {
    String passes = "--refund=" + sale + " Gala pass=7.50";
    JsonNode result =
        toyctl
            .run("pool", "call-off", sale + " Gala", passes, "--cancel-others", "--yes", "-o=json")
            .succeeded()
            .json();

    assertThat(result.get("amount").asDouble()).isEqualTo(55);
    assertThat(result.findValuesAsString("earlier_orders")).containsExactly("1", "1");
    for (String progress : List.of("refunded", "due")) {
      assertThat(amounts(order("seat-" + progress))).containsExactly(40.0);
      assertThat(states(order("seat-" + progress))).containsExactly("cancelled", "cancelled");
      assertThat(amounts(order("pass-" + progress))).containsExactly(15.0);
      assertThat(states(order("pass-" + progress))).containsExactly("valid", "valid");
    }
  }

  /**
   * Two seats at 20.00 were paid in cash, and 3.00 went back. One seat was exchanged for two passes
   * at 50.00. Then the evening was called off, and staff have paid out the other seat.
   */
  void assertExchangeCallOffAndPayoutAreWhole() {
    String seats = "/orders/" + recorded("counter").requiredAt("/lines/0/order_number");
    String id = recorded("exchange").requiredAt("/checkout/id").asString();
    JsonNode exchanged = read("/checkouts/" + id);
    String passes = "/orders/" + exchanged.requiredAt("/lines/0/order_number");
    String pool = sale + "-Ball";
    assertThat("/orders/" + exchanged.get("exchange_of")).isEqualTo(seats);
    assertThat(exchanged.path("paid_by").asString()).isEqualTo("cash");
    JsonNode evening = read("/pools/" + pool);
    assertThat(List.of("state", "called_off", "group", "starts_at"))
        .map(field -> evening.path(field).asString())
        .containsExactly("closed", "done", "Winter", "2999-02-01T19:00:00Z");

    // A repetition of the call-off must refund nothing more.
    Request callOff =
        Request.post(operator, "/pools/" + pool + "/call-off", null, "{'fair_share':true}");
    JsonNode sums = await().until(() -> transcript.data(callOff), s -> s.get("done").asBoolean());
    assertThat(sums.get("amount").asDouble()).as("%s", sums).isEqualTo(118.5);
    assertThat(amounts(seats)).containsExactly(3.0, 18.5, 18.5);
    assertThat(amounts(passes)).containsExactly(100.0);
    JsonNode refunds = read(seats + "/cancellations?view=all");
    assertThat(refunds.at("/0/paid_by").asString()).isEqualTo("card");
    assertThat(refunds.at("/1/exchanged_for").asString()).isEqualTo(id);
    assertThat(refunds.at("/2/called_off").asString()).isEqualTo(pool);
    assertThat(states(seats)).containsExactly("cancelled", "cancelled");
    assertThat(states(passes)).containsExactly("cancelled", "cancelled");

    assertAccount(seats, 0, "18.5 cash");
    assertAccount(passes, 100);
    assertThat(outcome(seats + "/payouts", "{'paid_by':'card'}")).isEqualTo("already_refunded");
    assertThat(outcome(passes + "/payouts", "{'paid_by':'card'}")).isEqualTo("200");
    assertAccount(passes, 0, "100.0 card");
  }

  /**
   * Of each ticket, the shop took 20.00, staff 30.00, and 10.00 were free. Two of three tickets
   * were cancelled, and staff have paid for the first. The three of another order were called off.
   */
  void assertRefundsInPartsAreWhole() {
    String order = "/orders/" + recorded("parts").required("order_number");
    assertAccount(order, 30, "30.0 card");
    assertThat(outcome(order + "/cancellations", "{'quantity':1,'restock':true}")).isEqualTo("200");
    assertThat(parts(order))
        .containsExactly(
            "20.0 shop",
            "30.0 owed of 1",
            "10.0 free of 1",
            "20.0 shop",
            "30.0 owed of 4",
            "10.0 free of 4",
            "20.0 shop",
            "30.0 owed of 7",
            "10.0 free of 7");
    assertThat(outcome(order + "/payouts", "{'paid_by':'cash'}")).isEqualTo("200");
    assertAccount(order, 0, "30.0 card", "60.0 cash");

    String calledOff =
        "/orders/" + recorded("Revue-free").requiredAt("/checkout/lines/0/order_number");
    assertThat(parts(calledOff)).containsExactly("60.0 shop", "90.0 owed of 1", "30.0 free of 1");
    assertAccount(calledOff, 90);
  }

  /** The amount and the payer of each cancellation, and the one of which it is a part. */
  private List<String> parts(String order) {
    return read(order + "/cancellations?view=all")
        .valueStream()
        .map(part ->
            part.get("amount").asDouble()
                + " "
                + (part.get("pay_back").asBoolean() ? "shop" : part.path("counts_under").asString())
                + (part.has("part_of") ? " of " + part.get("part_of") : ""))
        .toList();
  }

  private void assertAccount(String order, double owed, String... payouts) {
    JsonNode account = read(order + "/payouts");
    assertThat(account.get("owed").asDouble()).as("%s", account).isEqualTo(owed);
    assertThat(account.get("payouts"))
        .map(paid -> paid.get("amount").asDouble() + " " + paid.get("paid_by").asString())
        .containsExactly(payouts);
  }

  private JsonNode recorded(String key) {
    return transcript.data(StoredDataTest.withKey(requests, sale + "-" + key));
  }

  private String order(String key) {
    return "/orders/" + recorded(key).required("order_number");
  }

  private JsonNode read(String path) {
    return transcript.data(Request.get(operator, path));
  }

  private List<String> states(String orderOrCheckout) {
    return read(orderOrCheckout + "/tickets").findValuesAsString("state");
  }

  private List<Double> amounts(String order) {
    return read(order + "/cancellations?view=all").findValues("amount").stream()
        .map(JsonNode::asDouble)
        .toList();
  }

  /** Returns the reason of the refusal, or else the status. */
  private String outcome(String path, String body) {
    String key = UUID.randomUUID().toString();
    TestStore.Answer answer = transcript.send(Request.post(operator, path, key, body));
    return answer.json().at("/error/reason").asString("" + answer.status());
  }
}
