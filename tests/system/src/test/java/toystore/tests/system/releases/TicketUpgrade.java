package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static toystore.tests.system.releases.PoolUpgrade.buy;
import static toystore.tests.system.releases.PoolUpgrade.change;
import static toystore.tests.system.releases.PoolUpgrade.checkout;
import static toystore.tests.system.releases.PoolUpgrade.get;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import toystore.tests.system.Expected;
import toystore.tests.system.releases.PoolUpgrade.Call;
import toystore.tests.system.releases.PoolUpgrade.FrontEnd;

/** What clients see of tickets and refunds during a rolling upgrade. */
final class TicketUpgrade {
  /** A product without a pool, which costs 10. */
  static final String PRODUCT = "Ferry";

  private final FrontEnd upgraded;
  private final FrontEnd old;

  /** The paths of the orders of three units, two of which were cancelled beside old replicas. */
  private final List<String> earlier = new ArrayList<>();

  TicketUpgrade(FrontEnd upgraded, FrontEnd old) {

    this.upgraded = upgraded;
    this.old = old;
  }

  /** The number of orders that the checks have placed in the end. */
  int orders() {
    return earlier.size() * 3 + 1;
  }

  private static Call cancel(String order, String fields) {
    return new Call(order + "/cancellations", "{'restock':false," + fields + "}");
  }

  private static Call scan(String code, boolean undo) {
    return new Call(
        "/admissions", "{'code':'%s','at':'%s','undo':%b}".formatted(code, PRODUCT, undo));
  }

  /** Runs while some replicas are old. */
  void assertMixedReplicasWork() throws IOException {
    if (earlier.isEmpty()) {
      old.data(change("{'action':'add','name':'" + PRODUCT + "','price':10,'quantity':99}"));
    }
    JsonNode paid = old.data(checkout(PRODUCT, 3, ",'confirm':true"));
    String order = "/orders/" + paid.at("/lines/0/order_number");
    earlier.add(order);

    assertTicketsAreShared(old, upgraded);
    assertTicketsAreShared(upgraded, old);
    assertCancelsOnce(order, upgraded, old, 2);
    assertCancelsOnce(order, old, upgraded, 1);
  }

  /** What one front end does with a ticket binds the other. */
  private static void assertTicketsAreShared(FrontEnd first, FrontEnd second) throws IOException {
    String order = "/orders/" + first.data(buy("Tux", 1, null)).get("order_number");
    String code = first.data(new Call(order + "/tickets/1/replace", "{}")).get("code").asText();
    assertThat(second.data(get(order + "/tickets")).findValuesAsText("code")).containsExactly(code);
    assertHappensOnce(
        new Call("/admissions", "{'code':'" + code + "','at':'Tux'}"),
        first,
        second,
        "already_admitted");
    assertHappensOnce(
        cancel(order, "'quantity':0,'amount':0.01,'once':'rain'"),
        first,
        second,
        "already_refunded");
  }

  private static void assertHappensOnce(Call call, FrontEnd first, FrontEnd second, String reason)
      throws IOException {
    JsonNode made = first.data(call);
    assertThat(second.data(call)).isEqualTo(made);
    JsonNode refused = second.expect(409, new Call(call.path(), call.body()));
    assertThat(refused.at("/error/reason").asText()).isEqualTo(reason);
  }

  private static void assertCancelsOnce(String order, FrontEnd first, FrontEnd second, int left)
      throws IOException {
    // A cancellation that depends on a default would wait until all replicas are upgraded.
    Call plain = cancel(order, "'quantity':1,'if_unused':true,'amount':10");
    JsonNode made = first.data(plain);
    assertThat(made.get("remaining").asInt()).isEqualTo(left);
    assertThat(second.data(plain)).isEqualTo(made);
  }

  /**
   * Once all replicas are upgraded, uses tickets in each way beside the old front end. Returns the
   * code of a ticket that can be admitted.
   */
  String assertOldFrontEndCopes() throws IOException {
    for (String order : earlier) {
      assertThat(upgraded.data(get(order + "/tickets")).findValuesAsText("state"))
          .containsExactly("valid", "cancelled", "cancelled");
      assertThat(upgraded.data(get(order + "/cancellations?view=all")))
          .map(made -> made.get("units").toString(), made -> made.get("amount").asInt())
          .containsExactly(tuple("[3]", 10), tuple("[2]", 10));
    }
    assertThat(upgraded.data(get("/refund-options"))).hasToString("{\"amounts\":true}");

    String order = "/orders/" + old.data(buy(PRODUCT, 5, null)).get("order_number");
    assertReported(0, 0);
    String code = upgraded.data(new Call(order + "/tickets/5/replace", "{}")).get("code").asText();
    upgraded.data(scan(code, false));
    upgraded.data(scan(code, true));
    upgraded.data(cancel(order, "'quantity':0,'amount':3"));
    assertReported(0, 3);
    upgraded.data(cancel(order, "'quantity':2,'units':[1,2],'amount':7,'pay_back':false"));
    assertCancelsOnce(order, upgraded, old, 2);
    assertCancelsOnce(order, old, upgraded, 1);
    assertReported(4, 30);

    assertThat(old.data(get(order + "/cancellations")).findValuesAsText("quantity"))
        .containsExactly("2", "1", "1");
    assertThat(upgraded.data(get("/tickets/" + code)).get("state").asText())
        .as("the old front end's cancellation passes over a used ticket too")
        .isEqualTo("valid");
    return code;
  }

  /** Takes the cancelled units and the refunded money of the last order. */
  private void assertReported(int cancelled, int refunded) throws IOException {
    int orders = earlier.size();
    Expected row =
        Expected.of(
            "name", PRODUCT,
            "sold", 3 * orders + 5,
            "cancelled", 2 * orders + cancelled,
            "refunded", 20 * orders + refunded,
            "net", 10 * orders + 50 - refunded);

    for (FrontEnd frontEnd : List.of(upgraded, old)) {
      assertThat(frontEnd.data(get("/reports/sales?by=product")))
          .as("%s", row)
          .anyMatch(row::matches);
    }
  }
}
