package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Invalid requests about checkouts, cancellations, the feed, finite stock and pools. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class BadCheckoutInputTest {
  private static final String LINE = "{\"name\":\"Emu\",\"quantity\":1}";

  /** A part of the message, the target, the body of a POST, and the values to try for its @. */
  private static final String REQUESTS =
      """
      JSON | /checkouts | @ | { [] null 1 {"lines":[LINE]}x
      more than once | /checkouts | {"lines":[LINE],"lines":[LINE]}
      unknown field | /checkouts | {"lines":[LINE],"expires":5}
      parameter | /checkouts?confirm=true | {"lines":[LINE]}
      lines | /checkouts | {"lines":@} | null [] LINE [MANY]
      line 2 | /checkouts | {"lines":[LINE,@]} | null {} {"name":"Emu","quantity":1,"price":0}
      name | /checkouts | {"lines":[LINE,{"name":@,"quantity":1}]} | 1 "" "LONG" "\\u0000"
      quantity | /checkouts | {"lines":[{"name":"Emu","quantity":@}]} | 0 -1 1.5 "1" 4294967297
      add up | /checkouts | {"lines":[LINE,{"name":"Emu","quantity":1000000}]}
      customer | /checkouts | {"lines":[LINE],"customer":@} | 1 "" "LONG" "\\ud800"
      customer | /orders | {"name":"Emu","quantity":1,"customer":@} | 1 "" "LONG" "\\ud800"
      reference | /checkouts | {"lines":[LINE],"reference":@} | [] "" "LONG"
      expires_in | /checkouts | {"lines":[LINE],"expires_in":@} | 0 86401 1.5 "60"
      expected_total | /checkouts | {"lines":[LINE],"expected_total":@} | -1 1.001 "1" 1e999999999 1e-999999999
      confirm | /checkouts | {"lines":[LINE],"confirm":@} | 1 "true"
      if_expired | CHECKOUT/confirm | {"if_expired":@} | true "again"
      unknown field | CHECKOUT/release | {"lines":[LINE]}
      expires_in | CHECKOUT/extend | {"expires_in":@} | null 0 86401
      quantity | ORDER/cancellations | {"quantity":@,"restock":true} | null 0 -1 1000001
      restock | ORDER/cancellations | {"quantity":1,"restock":@} | null 1 "true"
      reason | ORDER/cancellations | {"quantity":1,"restock":true,"reason":@} | 1 "" "LONGLONGLONGLONG"
      order number | /orders/-1/cancellations | {"quantity":1,"restock":true}
      restock | /product-changes | "action":"set","restock":@ | null false "always"
      limit | /product-changes | "action":"set","limit":@ | -1 1.5 1000000001
      quantity | /product-changes | "action":"adjust","quantity":@ | null -1000000001
      quantity | /product-changes | "action":"count","quantity":-1,"if_version":1
      if_version | /product-changes | "action":"count","quantity":1
      unknown field | /product-changes | "action":"adjust","quantity":1,"if_version":1
      wait | /checkouts | {"lines":[LINE],"customer":"a","wait":@} | 1 "true"
      needs a customer | /checkouts | {"lines":[LINE],"wait":true}
      confirm | /checkouts | {"lines":[LINE],"customer":"a","wait":true,"confirm":true}
      queue | /checkouts | {"lines":[LINE],"customer":"a","wait":true}
      uses | /product-changes | "action":"set","uses":@ | {} "Hall" [null] [{"name":"a"}] [NINE]
      quantity | /product-changes | "action":"set","uses":[{"name":"a","quantity":@}] | 0 1000001 1.5
      twice | /product-changes | "action":"set","uses":[LINE,LINE]
      pool | /product-changes | "action":"set",@ | "uses":[LINE] "queue":true "pace":1
      offset | /product-changes | "action":"set","opens_at":@ | 1 {} "" "2027-01-08" "2027-01-08T10:00:00"
      years | /product-changes | "action":"set","closes_at":"1969-12-31T23:59:59Z"
      after | /product-changes | "action":"set","opens_at":"2999-01-08T09:00:00Z","closes_at":@ | "2999-01-08T10:00:00+01:00"
      queue | /product-changes | "action":"add-pool","quantity":1,"queue":@ | 1 "true"
      pace | /product-changes | "action":"add-pool","quantity":1,"pace":@ | -1 1.5 1000001
      unknown field | /product-changes | "action":"add-pool","quantity":1,@ | "price":1 "uses":[] "restock":"never"
      unknown field | /product-changes | "action":"add","price":1,"quantity":1,"queue":true
      limit | /pools?limit=1001
      parameter | /pools?view=full
      parameter | /pools/Hall?limit=1
      view | /checkouts?customer=a&view=all
      customer | /checkouts
      customer | /checkouts?customer=
      customer | /checkouts?customer=a&customer=b
      reference | /checkouts?reference=LONG
      state | /checkouts?customer=a&state=open
      limit | /checkouts?customer=a&limit=1001
      after | ORDER/cancellations?after=x
      limit | /events?limit=1001
      parameter | /events?type=order.placed
      /checkouts | /orders?reference=a
      """;

  @Test
  @DisplayName("Invalid input gets status 400 and a specific message, and changes nothing")
  void invalidInputChangesNothing(TestStore store) {
    post(store, "/product-changes", "\"action\":\"add\",\"price\":1,\"quantity\":9");
    String order = "/orders/" + store.buy("Emu", 1);
    String checkout =
        "/checkouts/"
            + store.post("/checkouts", "{\"lines\":[" + LINE + "]}").json().at("/data/id").asText();
    try {
      List<String> before = state(store);

      REQUESTS
          .replace("CHECKOUT", checkout)
          .replace("ORDER", order)
          .replace("MANY", "LINE,".repeat(2_000) + "LINE")
          .replace("NINE", "LINE,".repeat(8) + "LINE")
          .replace("LINE", LINE)
          .replace("LONG", "x".repeat(129))
          .lines()
          .forEach(line -> assertRejected(store, line));

      assertThat(state(store)).doesNotContain("").isEqualTo(before);
    } finally {
      store.post(checkout + "/release", "{}");
      post(store, "/product-changes", "\"action\":\"retire\"");
    }
  }

  /** The product, its version, and the end of the feed. */
  private static List<String> state(TestStore store) {
    TestStore.Answer product = store.product("Emu");
    return List.of(
        product.body(),
        product.header("ETag"),
        store.get(store.frontEnd() + "/events?after=now").header("Link"));
  }

  private static void assertRejected(TestStore store, String line) {
    String[] parts = line.split(" \\| ", -1);
    for (String value : (parts.length > 3 ? parts[3] : "").split(" ", -1)) {
      TestStore.Answer answer =
          parts.length > 2
              ? post(store, parts[1], parts[2].replace("@", value))
              : store.get(store.frontEnd() + parts[1]);
      String what = "%.120s with %.40s: %s".formatted(line, value, answer.body());
      assertThat(answer.status()).as(what).isEqualTo(400);
      assertThat(answer.json().at("/error/message").asText()).as(what).contains(parts[0]);
    }
  }

  /** For a change of the product, the text has only the fields of the action. */
  private static TestStore.Answer post(TestStore store, String path, String text) {
    return store.post(
        path,
        path.equals("/product-changes")
            ? "{\"user\":\"ada\",\"changes\":[{\"name\":\"Emu\"," + text + "}]}"
            : text);
  }
}
