package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import toystore.client.Tickets;
import toystore.client.ToyStore;
import toystore.protocol.api.Ticket;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.ApiDocument;
import toystore.tests.system.DatabaseFiles;
import toystore.tests.system.FeedSums;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;

/**
 * Opens the data of the releases without a journal. {@link StoredDataTest} opens that of later
 * ones.
 *
 * <p>{@code stored-1.0.zip} is a data directory of cff5f384. Its store had accepted 15 orders and
 * restocked one product. {@code order-1} was killed before the last two orders, and the catalog was
 * killed after the last order.
 *
 * <p>A store of c94a95a4 has three catalog replicas, orders with and without keys, every kind of
 * product change, an archive and a backup. One replica of each group stopped in order. The others
 * accepted more orders and changes, and were killed before they wrote these to H2. Beside the data
 * lie the answers that the store gave at the backup and before the kill.
 */
@Tag("slow")
@Isolated("seven nodes need both cores")
class EarlyStoredDataTest {
  private static final int FIRST_RELEASE_ORDERS = 15;
  private static final int ARCHIVED_ORDERS = 4;

  /** The number of orders that have reached H2. The backup has the same orders. */
  private static final int WRITTEN_ORDERS = 8;

  private static final int ORDERS = 12;
  private static final String WRITTEN_PRODUCT = "Bär, groß";
  private static final String UNWRITTEN_PRODUCT = "Owl";

  @Test
  @DisplayName("A store starts with the data of cff5f384, passes toyctl verify, and sells")
  void dataOfTheFirstReleaseOpens() throws IOException, InterruptedException {
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(ReleaseFiles.DIRECTORY.resolveSibling("stored-1.0.zip"), store.data());
      RecordedStore.adoptPorts(store);

      store.toyctl().succeeds("up");

      JsonNode verified = store.verify().succeeded().json();
      assertThat(verified.get("replicas"))
          .hasSize(3)
          .allSatisfy(replica -> {
            assertThat(replica.get("orders").asLong()).isEqualTo(FIRST_RELEASE_ORDERS);
            assertThat(replica.get("result").asString()).isEqualTo("equal");
          });
      assertThat(store.get(store.frontEnd() + "/orders/11").json().get("data").toString())
          .isEqualTo("{\"number\":11,\"name\":\"Fox\",\"quantity\":97}");
      JsonNode full = store.get(store.frontEnd() + "/orders/11?view=full").json();
      assertThat(full.at("/data/proof").asString())
          .as("a proof never changes")
          .isEqualTo("9a028519234a5439");
      assertThat(store.quantities())
          .containsEntry("Tux", 84L)
          .containsEntry("Whale", 90L)
          .containsEntry("Fox", 99L)
          .containsEntry("Lego", 93L);
      var replayed =
          store.post("/orders", TestStore.purchase("Lego", 7), "Idempotency-Key", "stored-lego");
      assertThat(replayed.header("Idempotent-Replayed")).isEqualTo("true");
      assertThat(replayed.json().at("/data/order_number").asLong()).isEqualTo(13);
      assertThat(store.buy("Tux", 1)).isEqualTo(FIRST_RELEASE_ORDERS);
      FeedSums.assertReported(path -> store.get(store.frontEnd() + path));
      assertTicketsWork(store);
      store.verify().succeeded();
      assertThat(RecordedStore.setAside(store)).isEmpty();
    }
  }

  /** Order 13 has seven units of Lego. */
  private static void assertTicketsWork(TestStore store) throws InterruptedException {
    try (ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1))) {
      Tickets tickets = client.sales().tickets();
      List<Ticket> sold = tickets.ofOrder(13);
      assertThat(sold).hasSize(7);
      assertThat(tickets.admit(sold.getLast().code(), "Lego", "door").admissions()).hasSize(1);
    }
  }

  private static Path zip(String engine) {
    return ReleaseFiles.DIRECTORY.resolve("store-" + engine + "-c94a95a4.zip");
  }

  @Test
  @DisplayName("A killed store of c94a95a4 has all its data and metrics, and its archive continues")
  void killedStoreOpens(@TempDir Path copy) throws IOException {
    assertKilledStoreOpens("builtin", copy);
  }

  @Test
  @LongSuite.Upgrades
  @DisplayName("A killed store of c94a95a4 on Apache Ratis has all its data too")
  void killedRatisStoreOpens(@TempDir Path copy) throws IOException {
    assertKilledStoreOpens("ratis", copy);
  }

  private void assertKilledStoreOpens(String engine, Path copy) throws IOException {
    // H2 keeps the files that this JVM reads locked, so the check uses a copy.
    ZipFiles.unpack(zip(engine), copy);
    assertLastChangesAreOnlyInTheLog(copy.resolve("data"));
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(zip(engine), store.directory());
      RecordedStore.adoptPorts(store);
      ToyctlInTest toyctl = store.toyctl();

      toyctl.run("up", "--skip-cache", "--wait-timeout=180").succeeded();

      assertContinues(store, "at-kill.txt", ORDERS);
      // Unlike a backup, a data directory also has the keys of product changes.
      addProductAgain(store);
      assertThat(store.get(store.frontEnd() + "/orders/0").status()).isEqualTo(410);
      assertReportBeginsAfterArchive(store);
      assertThat(RecordedStore.checkArchive(store)).isEqualTo(ARCHIVED_ORDERS);
      toyctl.run("backup", "create").succeeded();
      toyctl.run("archive", "create", "--keep=1").succeeded();
      assertThat(RecordedStore.checkArchive(store)).isGreaterThan(ARCHIVED_ORDERS);
    }
  }

  @Test
  @DisplayName("The backup of c94a95a4 becomes a store that has all its data, and sells")
  void backupIsRestored() throws IOException {
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(zip("builtin"), store.directory());
      Files.move(store.data(), store.data().resolveSibling("lost"));

      store.toyctl().succeeds("backup", "restore");
      store.toyctl().succeeds("up");

      assertContinues(store, "at-backup.txt", WRITTEN_ORDERS);
      assertThat(store.get(store.frontEnd() + "/restores").json().findValuesAsString("first_order"))
          .containsExactly("" + WRITTEN_ORDERS);
    }
  }

  private static void assertReportBeginsAfterArchive(TestStore store) {
    JsonNode kept =
        store.get(store.frontEnd() + "/orders/" + ARCHIVED_ORDERS + "?view=full").json();
    LocalDate day = LocalDate.parse(kept.at("/data/placed_at").asString().substring(0, 10));
    String report = store.frontEnd() + "/reports/sales";
    for (String range : List.of("", "?from=" + day)) {
      TestStore.Answer gone = store.get(report + range);
      assertThat(gone.status()).as("%s", gone).isEqualTo(410);
      assertThat(gone.json().at("/error/first_day").asString())
          .isEqualTo(day.plusDays(1).toString());
      ApiDocument.read(store).check(new ApiDocument.Operation("GET", "/reports/sales"), gone);
    }
    assertThat(store.get(report + "?from=" + day.plusDays(1)).status()).isEqualTo(200);
  }

  private static void assertLastChangesAreOnlyInTheLog(Path data) {
    for (String node : TestStore.ORDER_NODES) {
      assertThat(DatabaseFiles.rows(data, node, "orders", "SELECT MAX(number) + 1 FROM orders"))
          .as(node)
          .containsExactly(Integer.toString(WRITTEN_ORDERS));
    }
    // The leader, catalog-3, wrote its changes when the recorder listed them.
    for (String node : List.of("catalog", "catalog-2")) {
      assertThat(DatabaseFiles.rows(data, node, "catalog", "SELECT name FROM product_changes"))
          .as(node)
          .contains(WRITTEN_PRODUCT)
          .doesNotContain(UNWRITTEN_PRODUCT);
    }
  }

  /** Fails unless the store answers as the release did, recognises the old keys, and sells. */
  private static void assertContinues(TestStore store, String answers, int orders)
      throws IOException {
    List<String> released = Files.readAllLines(store.directory().resolve(answers));
    store.awaitHealthy();
    store.assertExact();
    assertThat(answers(store)).containsAll(released);
    await("the end of refills that nobody chose")
        .until(() -> restock(store, WRITTEN_PRODUCT).equals("never"));
    assertThat(restock(store, "Tux")).isEqualTo("auto");

    for (int number : List.of(0, ARCHIVED_ORDERS, orders - 1)) {
      TestStore.Answer repeated =
          store.post(
              "/orders",
              TestStore.purchase("Tux", number + 1),
              "Idempotency-Key",
              "order-" + number);
      assertThat(repeated.header("Idempotent-Replayed")).as("%s", repeated).isEqualTo("true");
      assertThat(repeated.json().at("/data/order_number").asLong(-1)).isEqualTo(number);
    }
    assertThat(store.product("Whale").status()).as("a retired product").isEqualTo(410);

    assertThat(store.get(store.frontEnd() + "/events?limit=1000").json().findValues("number"))
        .as("the orders in the feed")
        .isNotEmpty()
        .isEqualTo(store.get(store.frontEnd() + "/orders?limit=1000").json().findValues("number"));
    assertThat(store.buy("Tux", 1)).isEqualTo(orders);
    store
        .toyctl()
        .succeeds(
            "order", "cancel", "" + (orders - 1), "1", "--restock", store.proofOption(orders - 1));
    store.assertExact();
    assertThat(RecordedStore.setAside(store)).isEmpty();
  }

  private static String restock(TestStore store, String name) {
    return store
        .get(store.frontEnd() + "/products?view=full")
        .json()
        .get("data")
        .valueStream()
        .filter(product -> product.get("name").asString().equals(name))
        .map(product -> product.get("restock").asString())
        .findFirst()
        .orElseThrow();
  }

  /** The products, their changes, the orders that are not archived, and the running hash. */
  private static Set<String> answers(TestStore store) {
    Set<String> facts = new TreeSet<>();
    for (String path :
        List.of("/products", "/product-changes", "/orders?after=" + (ARCHIVED_ORDERS - 1))) {
      JsonFacts.values(path, store.get(store.frontEnd() + path).json().required("data"), facts);
    }
    facts.add("hash = " + store.get(store.orderReplica(3) + "/status").json().required("hash"));
    return facts;
  }

  /** Succeeds only if the store recognises the key. */
  private static void addProductAgain(TestStore store) {
    String body =
        """
        {"user":"ada","changes":[
        {"action":"add","name":"%1$s","price":12.5,"quantity":20},
        {"action":"price","name":"%1$s","price":13.75},
        {"action":"restock","name":"%1$s","quantity":5}]}
        """
            .formatted(WRITTEN_PRODUCT);
    TestStore.Answer answer =
        store.post(
            "/product-changes", body, "Idempotency-Key", "add-" + WRITTEN_PRODUCT.hashCode());
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
  }
}
