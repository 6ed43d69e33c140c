package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.tests.system.releases.PoolUpgrade.change;
import static toystore.tests.system.releases.PoolUpgrade.checkout;
import static toystore.tests.system.releases.PoolUpgrade.get;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import toystore.tests.system.releases.PoolUpgrade.Call;
import toystore.tests.system.releases.PoolUpgrade.FrontEnd;

/** What clients see of descriptions, takings, exchanges and call-offs during a rolling upgrade. */
final class SeasonUpgrade {
  private static final Call DESCRIBE =
      change(
          "{'action':'set','name':'Opera','group':'Aida','starts_at':'2999-01-01T19:00:00Z'}",
          "{'action':'set','name':'Stalls','title':'Adult'}");
  private static final Call CASH = checkout("Stalls", 1, ",'confirm':true,'paid_by':'cash'");
  private static final Call CALL_OFF = new Call("/pools/Opera/call-off", "{'cancel_others':true}");

  private final FrontEnd upgraded;
  private final FrontEnd old;
  private final String order;
  private final Call exchange;
  private int sharedEvenings;
  private int dividedRefunds;

  /** Sells three tickets with the old release. */
  SeasonUpgrade(FrontEnd upgraded, FrontEnd old) throws IOException {

    this.upgraded = upgraded;
    this.old = old;
    String seat =
        "{'action':'add','name':'%s','price':%d,'quantity':9,'uses':[{'name':'Opera','quantity':1}]}";
    old.data(
        change(
            "{'action':'add-pool','name':'Opera','quantity':4}",
            seat.formatted("Stalls", 20),
            seat.formatted("Circle", 30)));
    order = orderOf(old.data(checkout("Stalls", 3, ",'confirm':true,'customer':'aida'")));
    exchange =
        new Call(
            order + "/exchanges",
            "{'units':[1],'lines':[{'name':'Circle','quantity':1}],'paid_by':'card'}");
  }

  private static String orderOf(JsonNode checkout) {
    return "/orders/" + checkout.at("/lines/0/order_number");
  }

  /** The number of orders that the checks have placed in the end. */
  int orders() {
    return 3 + 2 * sharedEvenings + 2 * dividedRefunds;
  }

  /** The number of pools after all checks. */
  int pools() {
    return 1 + sharedEvenings;
  }

  /** Runs while some replicas are old. */
  void assertMixedReplicasWork() throws IOException {

    assertEveningIsShared(old, upgraded);
    assertEveningIsShared(upgraded, old);
    assertRefundIsDivided(old, upgraded);
    assertRefundIsDivided(upgraded, old);
  }

  /** The shop takes 20, and staff take 40 more. One front end cancels, and the other repeats it. */
  private void assertRefundIsDivided(FrontEnd first, FrontEnd second) throws IOException {
    String tour = "Tour-" + ++dividedRefunds;
    first.data(change("{'action':'add','name':'%s','price':20,'quantity':9}".formatted(tour)));
    String online = orderOf(first.data(checkout(tour, 1, ",'confirm':true")));
    String more =
        "{'units':[1],'lines':[{'name':'%s','quantity':3}],'paid_by':'cash'}".formatted(tour);
    String mixed = orderOf(second.data(new Call(online + "/exchanges", more)).get("checkout"));

    Call cancel =
        new Call(
            mixed + "/cancellations", "{'quantity':3,'restock':true,'if_unused':true,'amount':60}");
    assertThat(first.data(cancel)).isEqualTo(second.data(cancel));
    assertThat(second.data(get(mixed + "/cancellations?view=all")))
        .map(part -> part.get("amount").asInt() + " " + part.get("pay_back"))
        .containsExactly("20 true", "40 false");
    assertThat(first.data(get(mixed + "/payouts")).get("owed").asInt()).isEqualTo(40);
  }

  /** One front end exchanges, calls off and pays out, and the other repeats or reads each step. */
  private void assertEveningIsShared(FrontEnd first, FrontEnd second) throws IOException {
    String pool = "Recital-" + ++sharedEvenings;
    String seat = pool + "-seat";
    first.data(
        change(
            "{'action':'add-pool','name':'%s','quantity':3,'starts_at':'2999-01-01T19:00:00Z'}"
                .formatted(pool),
            "{'action':'add','name':'%s','price':20,'quantity':9,'uses':[{'name':'%s','quantity':1}]}"
                .formatted(seat, pool)));
    String sold = orderOf(second.data(checkout(seat, 2, ",'confirm':true,'paid_by':'cash'")));
    Call swap =
        new Call(
            sold + "/exchanges",
            "{'units':[1],'lines':[{'name':'%s','quantity':2}],'paid_by':'card'}".formatted(seat));
    String exchanged = orderOf(first.data(swap).get("checkout"));
    assertThat(orderOf(second.data(swap).get("checkout"))).isEqualTo(exchanged);
    second.assertLeft(seat, 0);

    Call callOff = new Call("/pools/" + pool + "/call-off", "{'fair_share':true}");
    await().until(() -> first.data(callOff).get("done").asBoolean());
    assertThat(second.data(get(exchanged + "/payouts")).get("owed").asInt()).isEqualTo(40);
    Call payout = new Call(sold + "/payouts", "{'paid_by':'cash'}");
    JsonNode paid = first.data(payout);
    assertThat(paid.get("amount").asInt()).isEqualTo(20);
    assertThat(second.data(payout)).isEqualTo(paid);
    second.expect(409, new Call(payout.path(), payout.body()));
  }

  /** Once all replicas are upgraded, each kind of request works beside the old front end. */
  void assertOldFrontEndCopes() throws IOException {
    upgraded.data(DESCRIBE);
    JsonNode cash = upgraded.data(CASH);
    JsonNode exchanged = upgraded.data(exchange).get("checkout");
    old.assertLeft("Stalls", 0);
    for (JsonNode sale : List.of(cash, exchanged)) {
      String path = "/checkouts/" + sale.get("id").asText();
      assertThat(old.data(get(path)).get("lines")).isEqualTo(sale.get("lines"));
      assertThat(old.data(new Call(path + "/confirm", "{}")).get("id")).isEqualTo(sale.get("id"));
    }
    assertThat(old.data(get("/checkouts?customer=aida"))).hasSize(2);
    old.data(new Call(orderOf(exchanged) + "/cancellations", "{'quantity':0,'amount':1}"));
    old.data(change("{'action':'price','name':'Stalls','price':21}"));

    await().until(() -> upgraded.data(CALL_OFF).get("done").asBoolean());
    JsonNode paid = upgraded.data(new Call(orderOf(cash) + "/payouts", "{'paid_by':'cash'}"));
    assertThat(paid.get("amount").asInt()).isEqualTo(20);
    assertThat(old.data(get("/pools/Opera")).get("state").asText()).isEqualTo("closed");
    assertThat(old.data(get(order + "/cancellations?view=all"))).hasSize(2);
    assertThat(old.data(get("/reports/sales?by=product&product=Stalls&product=Circle")))
        .map(row -> row.get("net").asInt())
        .containsExactly(0, 0);
  }
}
