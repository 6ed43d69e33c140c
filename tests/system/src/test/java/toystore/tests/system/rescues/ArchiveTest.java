package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.tests.system.ApiDocument;
import toystore.tests.system.Buyers;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;

/** Archives orders of a running store. Every promise must hold afterwards. */
@Tag("slow")
@Isolated("seven nodes need both cores")
class ArchiveTest {
  private static final String SETTINGS = "catalog: {replicas: 3}\n";
  private static final List<String> CATALOGS = List.of("catalog", "catalog-2", "catalog-3");

  @Test
  @DisplayName("A store that has dropped archived orders keeps its promises, and can be restored")
  void archivesWithoutAGapInTheProof() throws IOException, InterruptedException {
    try (TestStore store = TestStore.startWithSettings(SETTINGS, "Tux", "Fox")) {
      ToyctlInTest toyctl = store.toyctl();
      assertThat(buyWithKey(store, 2).status()).isEqualTo(200);
      String checkout;
      String code;
      try (ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1))) {
        Basket basket = Basket.of(new Basket.Line("Fox", 1)).confirmedAtOnce();
        checkout = client.sales().create(basket, "second").id();
        code = client.sales().tickets().ofCheckout(checkout).getFirst().code();
      }
      toyctl.run("backup", "create").succeeded();

      try (Buyers buyers = new Buyers(store, List.of("Tux", "Fox"), 2, Duration.ofMillis(10))) {
        buyers.awaitMore(20, "before the first archiving");
        long first = archive(store);
        store.kill("order-1");
        buyers.awaitMore(50, "while order-1 is down");
        assertThat(archive(store)).isGreaterThan(first);
        var _ = buyers.finish();
      }
      store.startNode("order-1");
      store.assertExact();

      long archived =
          toyctl.run("archive", "check", "-o", "json").succeeded().json().get("archived").asLong();
      assertKeyIsRecognised(store);
      assertArchivedOrdersAreGone(store);
      assertArchivedTicketsAreGone(store, checkout, code);
      assertListingsBeginWith(store, archived);
      assertCatalogCanBeRestored(store);
      assertComingEveningStays(store);
    }
  }

  private static void assertComingEveningStays(TestStore store) {
    ToyctlInTest toyctl = store.toyctl();
    toyctl.succeeds("pool", "add", "Gala", "--quantity=9", "--starts-at=2999-03-06T20:00Z");
    toyctl.succeeds("product", "add", "Adult", "--price=30", "--quantity=9", "--uses=Gala");
    long order = store.buy("Adult", 1);
    store.buy("Adult", 1);

    assertThat(toyctl.succeeds("archive", "create", "--keep=1").out())
        .contains("begins with order " + order + ", because", "valid ticket for 'Gala'");
    assertThat(store.get(store.frontEnd() + "/orders/" + order + "/tickets").status())
        .isEqualTo(200);
  }

  private static long archive(TestStore store) {
    return store
        .toyctl()
        .succeeds("archive", "create", "--keep", "5", "-o", "json")
        .json()
        .get("archived")
        .asLong();
  }

  private static TestStore.Answer buyWithKey(TestStore store, int quantity) {
    return store.post("/orders", TestStore.purchase("Tux", quantity), "Idempotency-Key", "first");
  }

  private static void assertKeyIsRecognised(TestStore store) {
    TestStore.Answer repeated = buyWithKey(store, 2);
    assertThat(repeated.body()).isEqualTo("{\"data\":{\"order_number\":0}}");
    assertThat(repeated.header("Idempotent-Replayed")).isEqualTo("true");
    assertThat(buyWithKey(store, 3).status()).isEqualTo(422);
  }

  private static void assertArchivedOrdersAreGone(TestStore store) {
    ApiDocument document = ApiDocument.read(store);
    Map.of(
            "/orders/{number}",
            "/orders/1",
            "/orders/{number}/origin",
            "/orders/1/origin",
            "/orders/{number}/cancellations",
            "/orders/1/cancellations",
            "/orders",
            "/orders?after=0",
            "/reports/orders",
            "/reports/orders?product=Tux&after=0",
            "/reports/minutes",
            "/reports/minutes?after=0",
            "/streams/orders",
            "/streams/orders?after=0")
        .forEach((route, target) -> {
          TestStore.Answer answer = store.get(store.frontEnd() + target);
          assertThat(answer.status()).as("%s %s", target, answer).isEqualTo(410);
          assertThat(answer.body()).contains("order 1 is archived");
          document.check(new ApiDocument.Operation("GET", route), answer);
        });
    assertThat(store.get(store.frontEnd() + "/reports/minutes?since_ms=0").status()).isEqualTo(410);
    TestStore.Answer cancelled =
        store.post("/orders/1/cancellations", "{\"quantity\":1,\"restock\":true}");
    assertThat(cancelled.status()).as("%s", cancelled).isEqualTo(410);
    document.check(new ApiDocument.Operation("POST", "/orders/{number}/cancellations"), cancelled);
    assertThat(store.toyctl().run("order", "why", "1").err()).contains("order 1 is archived");
  }

  /** The checkout has placed order 1, whose ticket has this code. */
  private static void assertArchivedTicketsAreGone(TestStore store, String checkout, String code) {
    ApiDocument document = ApiDocument.read(store);
    Map.of(
            new ApiDocument.Operation("GET", "/checkouts/{id}/tickets"),
            store.get(store.frontEnd() + "/checkouts/" + checkout + "/tickets"),
            new ApiDocument.Operation("GET", "/orders/{number}/tickets"),
            store.get(store.frontEnd() + "/orders/1/tickets"),
            new ApiDocument.Operation("GET", "/tickets/{code}"),
            store.get(store.frontEnd() + "/tickets/" + code),
            new ApiDocument.Operation("POST", "/admissions"),
            store.post("/admissions", "{\"code\":\"" + code + "\",\"at\":\"Fox\"}"),
            new ApiDocument.Operation("POST", "/orders/{number}/tickets/{unit}/replace"),
            store.post("/orders/1/tickets/1/replace", "{}"))
        .forEach((operation, answer) -> {
          assertThat(answer.status()).as("%s %s", operation, answer).isEqualTo(410);
          assertThat(answer.body()).contains("order 1 is archived");
          document.check(operation, answer);
        });
  }

  private static void assertListingsBeginWith(TestStore store, long first) {
    TestStore.Answer page = store.get(store.frontEnd() + "/orders?limit=2");
    assertThat(page.json().at("/data/0/number").asLong()).isEqualTo(first);
    assertThat(page.header("Link")).contains("after=" + (first + 1) + "&");
    assertThat(store.toyctl().succeeds("order", "export").err())
        .contains("the orders before " + first + " are archived");
  }

  private static void assertCatalogCanBeRestored(TestStore store) throws IOException {
    ToyctlInTest toyctl = store.toyctl();
    String old = toyctl.run("backup", "list", "-o", "json").json().at("/0/name").asString();
    toyctl.run("backup", "create").succeeded();
    // The new backup contains the archived orders, so it can serve as the archive.
    toyctl.run("archive", "check", "--archive", store.data() + "-backups").succeeded();
    var _ = store.buy("Fox", 1);
    assertThat(restoreCatalog(store).err()).contains("copy lost data from each other");
    for (String catalog : CATALOGS) {
      store.kill(catalog);
      Files.move(store.data().resolve(catalog), store.data().resolveSibling("lost-" + catalog));
    }

    assertThat(toyctl.run("backup", "restore", "--catalog", old).err())
        .contains("lacks archived orders");
    restoreCatalog(store).succeeded();
    toyctl.run("start", "catalog", "catalog-2", "catalog-3").succeeded();
    var _ = store.buy("Tux", 1);
    store.assertExact();
  }

  private static ToyctlProcess.Outcome restoreCatalog(TestStore store) {
    return store.toyctl().run("backup", "restore", "--catalog", "--dir", store.data() + "-archive");
  }
}
