package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The file {@code stored-1.0.zip} contains a data directory that a previous version has written.
 * The store of that version had accepted 15 orders and restocked one product. {@code order-1} was
 * killed before the last two orders, and the catalog was killed after the last order.
 *
 * <p>{@link StoredDataRecorder} describes the stores of later releases.
 */
@Order(4)
class StoredDataTest {
  private static final String ARCHIVE = "stored-1.0.zip";
  private static final int ORDERS = 15;

  @Test
  @DisplayName(
      "A store starts with the data of the previous version, passes toyctl verify, and sells")
  void dataOfThePreviousVersionOpens() throws IOException {
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(ReleaseFiles.DIRECTORY.resolveSibling(ARCHIVE), store.data());
      adoptPorts(store);

      store.toyctl().run("up").succeeded();

      JsonNode verified = store.verify().succeeded().json();
      assertThat(verified.get("replicas"))
          .hasSize(3)
          .allSatisfy(
              replica -> {
                assertThat(replica.get("orders").asLong()).isEqualTo(ORDERS);
                assertThat(replica.get("result").asText()).isEqualTo("equal");
              });
      assertThat(store.get(store.frontEnd() + "/orders/11").json().get("data").toString())
          .isEqualTo("{\"number\":11,\"name\":\"Fox\",\"quantity\":97}");
      assertThat(store.quantities())
          .containsEntry("Tux", 84L)
          .containsEntry("Whale", 90L)
          .containsEntry("Fox", 99L)
          .containsEntry("Lego", 93L);
      var replayed =
          store.post("/orders", TestStore.purchase("Lego", 7), "Idempotency-Key", "stored-lego");
      assertThat(replayed.header("Idempotent-Replayed")).isEqualTo("true");
      assertThat(replayed.json().at("/data/order_number").asLong()).isEqualTo(13);
      assertThat(store.buy("Tux", 1)).isEqualTo(ORDERS);
      store.verify().succeeded();
      assertThat(setAside(store.data())).isEmpty();
    }
  }

  @BeforeAll
  static void recordIfRequested() throws IOException {
    if (ReleaseFiles.isRecording()) {
      StoredDataRecorder.record("builtin");
      StoredDataRecorder.record("ratis");
    }
  }

  static List<Path> stores() throws IOException {
    return ReleaseFiles.matching("store-*.zip");
  }

  /** A backup has the same format on both engines. */
  static List<Path> backups() throws IOException {
    return ReleaseFiles.matching("store-builtin-*.zip");
  }

  @ParameterizedTest
  @MethodSource("stores")
  @DisplayName(
      "A killed store of a release has all its data and metrics, and its archive continues")
  void killedStoreOpens(Path zip, @TempDir Path copy) throws IOException {
    // H2 keeps the files that this JVM reads locked, so the check uses a copy.
    ZipFiles.unpack(zip, copy);
    assertLastChangesAreOnlyInTheLog(copy.resolve("data"));
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(zip, store.directory());
      adoptPorts(store);
      ToyctlInTest toyctl = store.toyctl();

      toyctl.run("up", "--skip-cache", "--wait-timeout=180").succeeded();

      assertContinues(store, "at-kill.txt", StoredDataRecorder.ORDERS);
      // Unlike a backup, a data directory also has the keys of product changes.
      StoredDataRecorder.addProduct(store, StoredDataRecorder.WRITTEN_PRODUCT);
      assertThat(store.get(store.frontEnd() + "/orders/0").status()).isEqualTo(410);
      assertThat(checkArchive(store)).isEqualTo(StoredDataRecorder.ARCHIVED_ORDERS);
      toyctl.run("backup", "create").succeeded();
      toyctl.run("archive", "create", "--keep=1").succeeded();
      assertThat(checkArchive(store)).isGreaterThan(StoredDataRecorder.ARCHIVED_ORDERS);
      // The metrics are checked here, because these stores run on both engines.
      ReleaseFiles.awaitKept("metrics.txt", () -> HttpSurface.metrics(store));
    }
  }

  @ParameterizedTest
  @MethodSource("backups")
  @DisplayName("The backup of a release becomes a store that has all its data, and sells")
  void backupIsRestored(Path zip) throws IOException {
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(zip, store.directory());
      Files.move(store.data(), store.data().resolveSibling("lost"));

      store.toyctl().run("backup", "restore").succeeded();
      store.toyctl().run("up").succeeded();

      assertContinues(store, "at-backup.txt", StoredDataRecorder.WRITTEN_ORDERS);
      assertThat(store.get(store.frontEnd() + "/restores").json().findValuesAsText("first_order"))
          .containsExactly("" + StoredDataRecorder.WRITTEN_ORDERS);
    }
  }

  private static void assertLastChangesAreOnlyInTheLog(Path data) {
    for (String node : TestStore.ORDER_NODES) {
      assertThat(DatabaseFiles.rows(data, node, "orders", "SELECT MAX(number) + 1 FROM orders"))
          .as(node)
          .containsExactly(Integer.toString(StoredDataRecorder.WRITTEN_ORDERS));
    }
    // The leader, catalog-3, wrote its changes when the recorder listed them.
    for (String node : List.of("catalog", "catalog-2")) {
      assertThat(DatabaseFiles.rows(data, node, "catalog", "SELECT name FROM product_changes"))
          .as(node)
          .contains(StoredDataRecorder.WRITTEN_PRODUCT)
          .doesNotContain(StoredDataRecorder.UNWRITTEN_PRODUCT);
    }
  }

  /** Fails unless the store answers as the release did, recognises the old keys, and sells. */
  private static void assertContinues(TestStore store, String answers, int orders)
      throws IOException {
    List<String> released = Files.readAllLines(store.directory().resolve(answers));
    store.awaitHealthy();
    store.assertExact();
    assertThat(StoredDataRecorder.answers(store)).containsAll(released);

    for (int number : List.of(0, StoredDataRecorder.ARCHIVED_ORDERS, orders - 1)) {
      TestStore.Answer repeated = StoredDataRecorder.buyWithKey(store, number);
      assertThat(repeated.header("Idempotent-Replayed")).as("%s", repeated).isEqualTo("true");
      assertThat(repeated.json().at("/data/order_number").asLong(-1)).isEqualTo(number);
    }
    assertThat(store.product("Whale").status()).as("a retired product").isEqualTo(410);

    assertThat(store.get(store.frontEnd() + "/events?limit=1000").json().findValues("number"))
        .as("the orders in the feed")
        .isNotEmpty()
        .isEqualTo(store.get(store.frontEnd() + "/orders?limit=1000").json().findValues("number"));
    assertThat(store.buy("Tux", 1)).isEqualTo(orders);
    store.toyctl().run("order", "cancel", "" + (orders - 1), "1", "--restock").succeeded();
    store.assertExact();
    assertThat(setAside(store.data())).isEmpty();
  }

  private static long checkArchive(TestStore store) {
    return store
        .toyctl()
        .run("archive", "check", "-o", "json")
        .succeeded()
        .json()
        .get("archived")
        .asLong();
  }

  /** Only the port base changes, because the original ports might be in use. */
  private static void adoptPorts(TestStore store) throws IOException {
    Path cluster = store.data().resolve("cluster.json");
    Files.writeString(
        cluster,
        Files.readString(cluster).replaceFirst("(?<=\"port.base\":)\\d+", "" + store.portBase()));
  }

  private static List<Path> setAside(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      return files.filter(file -> file.toString().contains(".quarantine-")).toList();
    }
  }
}
