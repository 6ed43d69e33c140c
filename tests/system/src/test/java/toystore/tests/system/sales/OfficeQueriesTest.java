package toystore.tests.system.sales;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** The searches and sums of the API that the box office needs. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class OfficeQueriesTest {
  private static JsonNode post(TestStore store, String path, String body) {
    TestStore.Answer answer = store.post(path, body.replace('\'', '"'));
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
    return answer.json().get("data");
  }

  private static void change(TestStore store, String... changes) {
    post(
        store,
        "/product-changes",
        "{'user':'ada','changes':[{" + String.join("},{", changes) + "}]}");
  }

  private static void retire(TestStore store, String... names) {
    change(
        store,
        Stream.of(names)
            .map(name -> "'action':'retire','name':'" + name + "'")
            .toArray(String[]::new));
  }

  /** Follows all links, and returns these fields of each item. */
  private static List<String> listed(TestStore store, String first, String... fields) {
    List<String> items = new ArrayList<>();
    for (String path = first; !path.isEmpty(); ) {
      TestStore.Answer page = store.get(store.frontEnd() + path);
      assertThat(page.status()).as("%s", page).isEqualTo(200);
      for (JsonNode item : page.json().get("data")) {
        items.add(
            Stream.of(fields).map(field -> item.path(field).asString()).collect(joining(" ")));
      }
      path = page.header("Link").replaceAll("^<|>.*", "");
    }
    return items;
  }

  @Test
  @DisplayName("A search finds all its words in any case and without accents, over all pages")
  void namesAreSearched(TestStore store) {
    change(
        store,
        "'action':'add-pool','name':'Gro\u00dfe B\u00fchne','quantity':9",
        "'action':'add','name':'Caf\u00e9 & 50% Row','price':1,'quantity':9",
        "'action':'add','name':'Row of the CAFE','price':1,'quantity':9,'uses':[{'name':'Gro\u00dfe B\u00fchne','quantity':1}]",
        "'action':'add','name':'Old cafe row','price':1,'quantity':9",
        "'action':'retire','name':'Old cafe row'");
    try {
      assertThat(listed(store, "/products?search=row%20caf%C3%A9&limit=1", "name"))
          .containsExactly("Caf\u00e9 & 50% Row", "Row of the CAFE");
      assertThat(listed(store, "/products?search=%26%2050%25&view=full&limit=1", "name", "sold"))
          .containsExactly("Caf\u00e9 & 50% Row 0");
      assertThat(listed(store, "/products?pool=Gro%C3%9Fe%20B%C3%BChne&limit=1", "name"))
          .containsExactly("Row of the CAFE");
      assertThat(listed(store, "/products?search=buhne", "name")).isEmpty();
      assertThat(listed(store, "/pools?search=GROSSE%20buh&limit=1", "name"))
          .containsExactly("Gro\u00dfe B\u00fchne");
      assertThat(listed(store, "/pools?search=cafe", "name")).isEmpty();
      assertThat(store.get(store.frontEnd() + "/products?search=" + "x".repeat(129)).status())
          .isEqualTo(400);
    } finally {
      retire(store, "Caf\u00e9 & 50% Row", "Row of the CAFE", "Gro\u00dfe B\u00fchne");
    }
  }

  @Test
  @DisplayName(
      "A pool's orders are those that took its units, also after their product has left it")
  void ordersOfAPoolAreFound(TestStore store) {
    change(
        store,
        "'action':'add-pool','name':'Yurt','quantity':9",
        "'action':'add','name':'Timely','price':2,'quantity':9,'uses':[{'name':'Yurt','quantity':1}]",
        "'action':'add','name':'Late','price':3,'quantity':9");
    try {
      String both =
          "{'lines':[{'name':'Late','quantity':1},{'name':'Timely','quantity':3}],'confirm':true,'customer':'c-1'}";
      long early = post(store, "/checkouts", both).at("/lines/1/order_number").asLong();
      change(
          store,
          "'action':'set','name':'Timely','uses':[],'allow_oversell':true",
          "'action':'set','name':'Late','allow_oversell':true,'uses':[{'name':'Yurt','quantity':2}]");
      store.buy("Timely", 4);
      store.buy("Late", 2);
      post(store, "/orders/" + early + "/cancellations", "{'quantity':1,'restock':false}");

      assertThat(
              listed(
                  store,
                  "/reports/orders?pool=Yurt&limit=1",
                  "name",
                  "quantity",
                  "cancelled",
                  "customer"))
          .containsExactly("Timely 3 1 c-1", "Late 2 0 ");
      assertThat(listed(store, "/reports/orders?product=Timely&limit=1", "quantity"))
          .containsExactly("3", "4");
    } finally {
      retire(store, "Timely", "Late", "Yurt");
    }
  }

  /** The units and the revenue of all steps. */
  private static String sums(TestStore store, String start) {
    long sold = 0;
    BigDecimal revenue = BigDecimal.ZERO;
    for (String query = start; !query.isEmpty(); ) {
      JsonNode step = store.get(store.frontEnd() + "/reports/minutes?" + query).json().get("data");
      for (JsonNode minute : step.get("minutes")) {
        assertThat(minute.get("minute").asString()).endsWith(":00Z");
        sold += minute.get("sold").asLong();
        revenue = revenue.add(minute.get("revenue").decimalValue());
      }
      query = step.get("more").asBoolean() ? "after=" + step.get("after") : "";
    }
    return sold + " for " + revenue.setScale(2, RoundingMode.UNNECESSARY);
  }

  @Test
  @DisplayName("The sums by minute begin at a time or after an order, and count each order once")
  void minutesAreSummed(TestStore store) {
    change(store, "'action':'add','name':'Dime','price':0.1,'quantity':99");
    try {
      store.buy("Dime", 7);
      long earlierMs = System.currentTimeMillis();
      await().until(() -> System.currentTimeMillis() > earlierMs + 1);
      long first = store.buy("Dime", 1);
      long last = store.buy("Dime", 2);
      String placed =
          store
              .get(store.frontEnd() + "/orders/" + first + "?view=full")
              .json()
              .at("/data/placed_at")
              .asString();
      long placedMs = Instant.parse(placed).toEpochMilli();

      assertThat(sums(store, "since_ms=" + placedMs)).isEqualTo("3 for 0.30");
      assertThat(sums(store, "after=" + first)).isEqualTo("2 for 0.20");
      assertThat(store.get(store.frontEnd() + "/reports/minutes?since_ms=" + 2 * placedMs).body())
          .isEqualTo("{\"data\":{\"minutes\":[],\"after\":" + last + ",\"more\":false}}");
    } finally {
      retire(store, "Dime");
    }
  }
}
