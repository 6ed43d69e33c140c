package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** Invalid requests about checkouts, cancellations, tickets, the feed, finite stock and pools. */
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
      units | ORDER/cancellations | {"quantity":1,"restock":true,"units":@} | 1 [] [0] [2] [1.0] ["1"] [null] [1,2]
      twice | ORDER/cancellations | {"quantity":2,"restock":true,"units":[1,1]}
      if_unused | ORDER/cancellations | {"quantity":1,"restock":true,"if_unused":@} | 1 "true"
      amount | ORDER/cancellations | {"quantity":1,"restock":true,"amount":@} | -1 0.001 "1" 1e999999999 1e-999999999
      above 0 | ORDER/cancellations | {"quantity":0,"amount":@} | 0 0.00
      restock | ORDER/cancellations | {"quantity":1,"amount":1}
      pay_back | ORDER/cancellations | {"quantity":1,"restock":true,"pay_back":@} | 0 "false"
      once | ORDER/cancellations | {"quantity":1,"restock":true,"once":@} | 1 "" "LONG" "\\ud800"
      code | /admissions | {"code":@,"at":"Emu"} | null 1 ["TICKET"]
      at must | /admissions | {"code":"TICKET","at":@} | null 1 "" "LONG" "\\u0000"
      undo | /admissions | {"code":"TICKET","at":"Emu","undo":@} | 1 "false"
      unknown field | /admissions | {"code":"TICKET","at":"Emu","by":"ada"}
      parameter | /admissions?undo=true | {"code":"TICKET","at":"Emu"}
      unknown field | ORDER/tickets/1/replace | {"code":"TICKET"}
      unit | ORDER/tickets/first/replace | {}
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
      view | /checkouts?customer=a&view=short
      customer | /checkouts
      customer | /checkouts?customer=
      customer | /checkouts?customer=a&customer=b
      reference | /checkouts?reference=LONG
      state | /checkouts?customer=a&state=open
      limit | /checkouts?customer=a&limit=1001
      after | ORDER/cancellations?after=x
      view | ORDER/cancellations?view=short
      after | ORDER/tickets?after=1
      after | ORDER/tickets?after=987654321-1
      limit | ORDER/tickets?limit=1001
      parameter | CHECKOUT/tickets?view=all
      at must | /admissions?at=
      view | /events?view=tickets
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
            + store
                .post("/checkouts", "{\"lines\":[" + LINE + "]}")
                .json()
                .at("/data/id")
                .asString();
    try {
      String code =
          store.get(store.frontEnd() + order + "/tickets").json().findPath("code").asString();
      List<String> before = state(store);

      REQUESTS
          .replace("CHECKOUT", checkout)
          .replace("ORDER", order)
          .replace("MANY", "LINE,".repeat(2_000) + "LINE")
          .replace("NINE", "LINE,".repeat(8) + "LINE")
          .replace("LINE", LINE)
          .replace("LONG", "x".repeat(129))
          .replace("TICKET", code)
          .lines()
          .forEach(line -> assertRejected(store, line));
      assertOtherTextsAreUnknown(store, code);

      assertThat(state(store)).doesNotContain("").isEqualTo(before);
    } finally {
      store.post(checkout + "/release", "{}");
      post(store, "/product-changes", "\"action\":\"retire\"");
    }
  }

  /** A scanner sends the text of any bar code, and can misread one. */
  private static void assertOtherTextsAreUnknown(TestStore store, String code) {
    List<String> texts =
        new ArrayList<>(
            List.of(
                "-",
                " ",
                "4006381333931",
                "https://shop.example/tickets?code=" + code + "#x",
                "BEGIN:VCARD\r\nFN:Zoë \"🐧\" \\\r\nEND:VCARD",
                "\u0000",
                "%s%n{0}",
                "Z".repeat(4_000),
                code + code,
                code + "0",
                code.substring(1),
                code.substring(0, 13) + "4ZZZZZZZZZZZZ"));
    for (int i = 0; i < code.length(); i++) {
      texts.add(code.substring(0, i) + (code.charAt(i) == '2' ? '3' : '2') + code.substring(i + 1));
    }
    for (String text : texts) {
      ObjectNode scan = Json.mapper().createObjectNode().put("code", text).put("at", "Emu");
      for (TestStore.Answer answer :
          List.of(
              store.post("/admissions", scan.toString()),
              store.get(store.frontEnd() + ApiPaths.ticket(text)))) {
        assertThat(answer.status()).as("%.80s: %s", text, answer.body()).isEqualTo(404);
        assertThat(answer.json().at("/error/message").asString())
            .isEqualTo("no ticket has this code");
      }
    }
    for (String literal : List.of("", "\\ud800")) {
      String scan = "{\"code\":\"" + literal + "\",\"at\":\"Emu\"}";
      assertThat(store.post("/admissions", scan).status()).as(scan).isEqualTo(404);
    }
  }

  /** The product, its version, and the end of the feed. */
  private static List<String> state(TestStore store) {
    TestStore.Answer product = store.product("Emu");
    return List.of(
        product.body(),
        product.header("ETag"),
        store.get(store.frontEnd() + "/events?after=now&view=all").header("Link"));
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
      assertThat(answer.json().at("/error/message").asString()).as(what).contains(parts[0]);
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
