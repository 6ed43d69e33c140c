package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.BoxOffice.data;
import static toystore.tests.system.BoxOffice.fields;
import static toystore.tests.system.BoxOffice.lines;
import static toystore.tests.system.BoxOffice.product;
import static toystore.tests.system.BoxOffice.refused;
import static toystore.tests.system.BoxOffice.waits;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.BoxOffice;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/**
 * The rules of pools, sale times and queues in docs/reference/api.md, as a shop sees them over
 * HTTP.
 */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class PoolRulesTest {

  private static final String PAST = "'2001-01-01T00:00:00Z'";
  private static final String FUTURE = "'2999-01-08T10:00:00+01:00'";

  @AutoClose private BoxOffice shop;

  @BeforeEach
  void open(TestStore store) {
    shop = new BoxOffice(store);
  }

  private long version(String product) {
    return Long.parseLong(shop.get("/products/" + product).header("ETag").replace("\"", ""));
  }

  private List<JsonNode> events(String after) {
    List<JsonNode> events = new ArrayList<>();
    for (String place = after; ; place = events.getLast().get("id").asString()) {
      JsonNode page = data(shop.get("/events?limit=1000&after=" + place));
      if (page.isEmpty()) {
        return events;
      }
      page.forEach(events::add);
    }
  }

  @Test
  @DisplayName("A basket takes from all its pools or from none, and products show what is left")
  void productsShareStock() {
    shop.change(
        "add-pool Hall 'quantity':10",
        "add-pool Lawn 'quantity':5",
        product("Adult", 100, "Hall 1"),
        product("Family", 100, "Hall 4"),
        product("Early", 3, "Hall 1"),
        product("Pass", 100, "Hall 1, Lawn 1"),
        product("Rug", 100, "Lawn 1"));
    long version = version("Family");
    String tag = shop.get("/products/Family?view=full").header("ETag");
    String ownVersion = shop.show("/products/Family?view=full", "own_version");

    assertThat(
            fields(
                refused(shop.tryCheckout("Adult 3, Family 2, Rug 1", ""), "out_of_stock"), "lines"))
        .isEqualTo("[{'name':'Hall','wanted':11,'available':10}]");
    assertThat(
            Stream.of("Family", "Early", "Pass", "Rug")
                .map(name -> shop.show("/products/" + name, "quantity")))
        .containsExactly("2", "3", "5", "5");

    String checkout = shop.checkout("Adult 8, Pass 2", "", "reserved");

    assertThat(shop.show(checkout, "lines")).doesNotContain("Hall");
    assertThat(
            shop.show(
                "/products/Family?view=full",
                "quantity own_quantity own_version uses state restock opens_at"))
        .isEqualTo("0 100 " + ownVersion + " " + lines("Hall 4") + " open never -");
    assertThat(version("Family")).isGreaterThan(version);
    assertThat(shop.get("/products/Family?view=full").header("ETag")).isNotEqualTo(tag);
    shop.await(
        "/pools/Hall",
        "quantity reserved sold limit state queue pace waiting",
        "0 10 0 0 open false 0 0");
    data(shop.order("Rug", 1, null));
    assertThat(fields(refused(shop.order("Early", 1, null), "out_of_stock"), "lines/0/name"))
        .isEqualTo("Hall");

    version = version("Family");
    refused(shop.tryChange("set Family 'uses':[]"), "would_oversell");
    shop.change(
        "count Family 'quantity':50,'if_version':" + ownVersion,
        "set Family 'uses':[],'allow_oversell':true");

    assertThat(version("Family")).isGreaterThan(version);
    assertThat(shop.show("/products/Family", "quantity")).isEqualTo("50");
    assertThat(shop.tryChange("set Adult 'restock':'auto'").status()).isEqualTo(400);
    refused(shop.tryChange("retire Hall"), "in_use");
    assertThat(shop.get("/products").json().findValuesAsString("name")).doesNotContain("Hall");
    assertThat(shop.get("/product-changes?limit=1000").body()).contains("add-pool");
    assertThat(
            List.of(
                shop.get("/products/Hall"),
                shop.get("/pools/Adult"),
                shop.order("Hall", 1, null),
                shop.order("Hall", 1, "ada"),
                shop.tryCheckout("Hall 1", "")))
        .allSatisfy(answer -> assertThat(answer.status()).as("%s", answer).isEqualTo(404));
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "Units return to the pools that gave them, a limit spans products, and verify agrees")
  void unitsReturnAndLimitsHold(TestStore store) {
    shop.change(
        "add-pool Deck 'quantity':20,'limit':6",
        "add-pool Roof 'quantity':20",
        product("Chair", 100, "Deck 1"),
        product("Bench", 100, "Deck 4"));
    assertThat(shop.order("Chair", 1, null).status()).isEqualTo(400);
    assertThat(shop.tryCheckout("Chair 1", "").status()).isEqualTo(400);
    long order = data(shop.order("Bench", 1, "bo")).get("order_number").asLong();
    String reserved = shop.checkout("Chair 1", "'customer':'bo'", "reserved");

    assertThat(fields(refused(shop.order("Chair", 2, "bo"), "limit_exceeded"), "lines message"))
        .isEqualTo(
            "[{'name':'Deck','wanted':2,'available':1}] the customer would pass a limit: it allows 1 more of 'Deck', 2 wanted");
    assertThat(fields(data(shop.order("Chair", 1, "bo")), "order_number"))
        .isEqualTo(Long.toString(order + 1));

    shop.change(
        "set Chair 'allow_oversell':true,'uses':" + lines("Roof 2"),
        "set Bench 'allow_oversell':true,'uses':" + lines("Roof 1"));
    shop.release(reserved);
    data(shop.post("/orders/" + order + "/cancellations", "{'quantity':1,'restock':true}"));

    assertThat(shop.show("/pools/Deck", "quantity")).isEqualTo("19");
    assertThat(shop.show("/pools/Roof", "quantity")).isEqualTo("20");

    shop.change("set Chair 'allow_oversell':true,'uses':" + lines("Deck 1"));
    shop.checkout("Chair 5", "'customer':'bo','confirm':true", "confirmed");

    shop.await("/pools/Deck", "quantity reserved sold", "14 0 6");
    JsonNode pools = store.verify().succeeded().json().path("pools");
    assertThat(pools).allMatch(pool -> pool.path("exact").asBoolean());
    assertThat(pools.findValuesAsString("name")).contains("Deck", "Roof");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("Units are taken only between the opening and the close, also by a late payment")
  void timesAreChecked() {
    shop.change(
        "add-pool Barn 'quantity':9,'opens_at':" + FUTURE,
        product("Stall", 9, "Barn 1"),
        "add Hay 'price':10,'quantity':9,'restock':'never'",
        "add Oats 'price':10,'quantity':9",
        "add Straw 'price':10,'quantity':9");
    assertThat(
            List.of(
                shop.order("Stall", 1, null),
                shop.order("Stall", 1, "cy"),
                shop.tryCheckout("Stall 1", "")))
        .allSatisfy(answer ->
            assertThat(fields(refused(answer, "not_open"), "opens_at"))
                .isEqualTo("2999-01-08T09:00:00Z"));
    assertThat(shop.show("/products/Stall?view=full", "quantity state")).isEqualTo("9 upcoming");
    assertThat(shop.tryChange("set Barn 'closes_at':" + FUTURE).status()).isEqualTo(400);
    List<String> late =
        Stream.of("Hay 1", "Oats 1", "Straw 1")
            .map(basket -> shop.checkout(basket, "'expires_in':1", "reserved"))
            .toList();
    Instant opening = Instant.now().plusMillis(500);

    shop.change("set Barn 'opens_at':'" + opening + "'");

    shop.await("/pools/Barn", "state", "open");
    assertThat(Instant.now()).isAfter(opening);
    String[] key = {"Idempotency-Key", "stall"};
    String paid = "/checkouts/" + data(shop.tryCheckout("Stall 1", "", key)).get("id").asString();
    String dropped = shop.checkout("Stall 1", "", "reserved");
    late.forEach(checkout -> shop.await(checkout, "state", "expired"));

    shop.change(
        "set Barn 'opens_at':'none','closes_at':" + PAST,
        "set Hay 'closes_at':" + PAST,
        "price Oats 'price':8",
        "retire Straw");

    refused(shop.order("Stall", 1, null), "closed");
    refused(shop.order("Hay", 1, null), "closed");
    refused(shop.tryCheckout("Stall 1", ""), "closed");
    assertThat(fields(refused(shop.payLate(late.get(0)), "expired"), "cause")).isEqualTo("closed");
    assertThat(fields(data(shop.payLate(late.get(1))), "state lines/0/unit_price"))
        .startsWith("confirmed 10");
    assertThat(fields(refused(shop.payLate(late.get(2)), "expired"), "cause")).isEqualTo("retired");
    data(shop.tryCheckout("Stall 1", "'wait':false", key));
    data(shop.post(paid + "/extend", "{'expires_in':900}"));
    String order = fields(data(shop.post(paid + "/confirm", "{}")), "lines/0/order_number");
    shop.release(dropped);
    data(shop.post("/orders/" + order + "/cancellations", "{'quantity':1,'restock':true}"));
    assertThat(shop.show("/products/Stall?view=full", "quantity state")).isEqualTo("9 closed");

    shop.change("set Hay 'closes_at':'none'");

    data(shop.order("Hay", 1, null));
    assertThat(fields(refused(shop.payLate(late.get(0)), "expired"), "cause")).isEqualTo("closed");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "A queue refuses at entry what could never have a turn, and gives a customer one position")
  void entryIsChecked() {
    shop.change(
        "add-pool Tent 'quantity':1,'queue':true,'limit':2",
        "add-pool Yard 'quantity':1,'queue':true",
        product("Cot", 9, "Tent 1"),
        product("Plot", 9, "Yard 1"),
        product("Hammock", 9, "Tent 1") + ",'opens_at':" + FUTURE,
        product("Mat", 9, "Tent 1") + ",'closes_at':" + PAST);
    assertThat(
            List.of(
                shop.tryChange("set Cot 'uses':" + lines("Tent 1, Yard 1")),
                shop.tryCheckout("Cot 1, Plot 1", waits("di")),
                shop.tryCheckout("Cot 1, Tux 1", waits("di")),
                shop.tryCheckout("Tux 1", waits("di"))))
        .allSatisfy(answer -> assertThat(answer.status()).as("%s", answer).isEqualTo(400));
    refused(shop.tryCheckout("Hammock 1", waits("di")), "not_open");
    refused(shop.tryCheckout("Mat 1", waits("di")), "closed");
    refused(shop.tryCheckout("Cot 3", waits("di")), "limit_exceeded");
    refused(shop.tryCheckout("Cot 1", waits("di") + ",'expected_total':9"), "price_changed");
    shop.checkout("Cot 1", waits("di"), "reserved");
    String[] key = {"Idempotency-Key", "cot"};

    JsonNode entered = data(shop.tryCheckout("Cot 1", waits("ed"), key));

    String checkout = "/checkouts/" + entered.get("id").asString();
    assertThat(fields(entered, "state expires_in ahead")).isEqualTo("waiting - 0");
    assertThat(data(shop.tryCheckout("Cot 1", waits("ed"), key))).isEqualTo(entered);
    refused(shop.tryCheckout("Cot 1", waits("ed")), "already_waiting");
    refused(shop.post(checkout + "/confirm", "{}"), "waiting");
    refused(shop.post(checkout + "/extend", "{'expires_in':9}"), "waiting");
    shop.await("/pools/Tent", "quantity reserved waiting", "0 1 1");
    assertThat(data(shop.get("/checkouts?state=waiting")))
        .contains(entered)
        .allMatch(listed -> fields(listed, "state").equals("waiting"));

    shop.release(checkout);

    assertThat(shop.show("/checkouts?customer=ed", "0/state")).isEqualTo("released");
    shop.enter("Cot 1", "ed");
  }

  @Test
  @DisplayName("The published seed orders those who came before the opening, and later ones follow")
  void drawOrdersEarlyEntries() throws NoSuchAlgorithmException {
    shop.change(
        "add-pool Arena 'quantity':2,'queue':true,'opens_at':" + FUTURE,
        product("Gig", 99, "Arena 1"));
    String start = shop.endOfFeed();
    List<String> line = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      line.add(shop.enter("Gig 1", "fan-" + i));
    }
    assertThat(shop.show(line.getFirst(), "ahead")).isEqualTo("-");
    assertThat(events(start)).map(event -> fields(event, "type")).containsOnly("checkout.waiting");

    shop.change("set Arena 'opens_at':" + PAST);
    String latecomer = shop.enter("Gig 1", "late");

    shop.await("/pools/Arena", "quantity waiting", "0 5");
    List<JsonNode> full = events(start);
    List<JsonNode> draws =
        full.stream().filter(event -> fields(event, "type").equals("pool.drawn")).toList();
    assertThat(full).allMatch(event -> event.has("time"));
    assertThat(draws).hasSize(1);
    assertThat(fields(draws.getFirst(), "data/name data/entries data/seed"))
        .matches("Arena 6 [0-9a-f]{64}");
    MessageDigest sha = MessageDigest.getInstance("SHA-256");
    String seed = fields(draws.getFirst(), "data/seed");
    line.sort(
        Comparator.comparing(path ->
            HexFormat.of()
                .formatHex(
                    sha.digest(
                        path.replace("/checkouts/", seed + ":")
                            .getBytes(StandardCharsets.UTF_8)))));
    line.add(latecomer);
    for (int turn = 2; turn < line.size(); turn++) {
      shop.await(line.get(turn), "state ahead", "waiting 0");
      assertThat(data(shop.get(latecomer)).get("ahead").asInt()).isBetween(6 - turn, 6);
      shop.release(line.get(turn - 2));
      shop.await(line.get(turn), "state ahead", "reserved -");
    }
    assertThat(
            events(start).stream()
                .filter(event -> fields(event, "type").equals("checkout.reserved"))
                .map(event -> "/checkouts/" + fields(event, "data/id")))
        .containsExactlyElementsOf(line);
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "Free units go to the first checkout that fits, at the pace of the pool, and nobody passes")
  void turnsKeepTheirOrder() {
    shop.change("add-pool Club 'quantity':1,'queue':true", product("Stool", 99, "Club 1"));
    String first = shop.checkout("Stool 1", "", "reserved");
    String large = shop.enter("Stool 50", "gus");
    String absent = shop.checkout("Stool 1", waits("hal") + ",'expires_in':1", "waiting");
    String next = shop.enter("Stool 1", "ivy");
    shop.change("price Stool 'price':12");

    shop.release(first);

    refused(shop.order("Stool", 1, null), "others_waiting");
    shop.await(next, "state", "reserved");
    assertThat(data(shop.get(next)).get("total").decimalValue()).isEqualByComparingTo("12");
    assertThat(shop.show(large, "state ahead")).isEqualTo("waiting 0");
    assertThat(fields(refused(shop.payLate(absent), "expired"), "cause"))
        .isEqualTo("others_waiting");

    shop.change("restock Club 'quantity':1");

    data(shop.order("Stool", 1, null));

    List<String> paced =
        Stream.of("jo", "kim", "kai").map(name -> shop.enter("Stool 1", name)).toList();
    long begun = System.nanoTime();
    shop.change("set Club 'pace':120", "restock Club 'quantity':3");

    paced.forEach(checkout -> shop.await(checkout, "state", "reserved"));
    assertThat(Duration.ofNanos(System.nanoTime() - begun))
        .as("three turns take a second of the log's time, less the slack of the pace")
        .isGreaterThan(Duration.ofMillis(700));
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A waiting checkout expires for good when it can no longer have its turn")
  void waitingEnds() {
    shop.change(
        "add-pool Bus 'quantity':0,'queue':true",
        "add-pool Tram 'quantity':0,'queue':true",
        "add-pool Boat 'quantity':0,'queue':true",
        product("Aisle", 9, "Bus 1"),
        product("Rear", 9, "Bus 1"),
        product("Front", 9, "Bus 1"),
        product("Upper", 9, "Bus 1"),
        product("Sleeper", 9, "Bus 1"),
        product("Strap", 9, "Tram 1"),
        product("Berth", 9, "Boat 1"));
    String start = shop.endOfFeed();
    List<String> ending = new ArrayList<>();
    for (String name : List.of("Aisle", "Rear", "Front", "Sleeper", "Strap", "Berth")) {
      ending.add(shop.enter(name + " 2", "for " + name));
    }
    ending.add(shop.checkout("Upper 1", waits("lu") + ",'expected_total':10", "waiting"));
    String staying = shop.enter("Upper 2", "mo");

    shop.change(
        "set Aisle 'closes_at':" + PAST,
        "retire Rear",
        "set Front 'uses':[],'allow_oversell':true",
        "set Sleeper 'limit':1",
        "price Upper 'price':11",
        "set Tram 'queue':false",
        "set Boat 'closes_at':" + PAST,
        "restock Bus 'quantity':2");

    shop.await(staying, "state", "reserved");
    for (String checkout : ending) {
      shop.await(checkout, "state", "expired");
      refused(shop.payLate(checkout), "expired");
    }
    assertThat(events(start).stream().map(event -> fields(event, "type")))
        .containsOnlyOnce("checkout.reserved");
    assertThat(events(start))
        .filteredOn(event -> fields(event, "type").equals("checkout.expired"))
        .hasSameSizeAs(ending);
  }
}
