package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Writes the stores that {@link StoredDataTest} opens; {@link ReleaseFiles} has the command.
 *
 * <p>A store has three catalog replicas, orders with and without keys, every kind of product
 * change, an archive and a backup. One replica of each group stops in order. The others accept more
 * orders and changes, and are killed before they write these to H2. Beside the data lie the answers
 * that the store gave at the backup and before the kill.
 */
final class StoredDataRecorder {
  static final int ARCHIVED_ORDERS = 4;

  /** The number of orders that have reached H2. The backup has the same orders. */
  static final int WRITTEN_ORDERS = 8;

  static final int ORDERS = 12;
  static final String WRITTEN_PRODUCT = "Bär, groß";
  static final String UNWRITTEN_PRODUCT = "Owl";

  /** Files that describe processes, and thereby the machine. */
  private static final Pattern OMITTED =
      Pattern.compile("^data/(logs|run)|lock$|\\.trace\\.db$|\\.yaml$");

  private StoredDataRecorder() {}

  static void record(String engine) throws IOException {
    try (TestStore store = TestStore.prepare()) {
      ToyctlInTest toyctl = store.toyctl();
      up(store, TestStore.engineSetting(engine) + "catalog: {replicas: 3}");
      sell(store, 0, WRITTEN_ORDERS, WRITTEN_PRODUCT, "Whale");
      store.assertExact();
      toyctl.run("archive", "create", "--keep=" + (WRITTEN_ORDERS - ARCHIVED_ORDERS)).succeeded();
      toyctl.run("backup", "create").succeeded();
      Files.write(store.directory().resolve("at-backup.txt"), answers(store));
      store.down();

      up(store, "storage: {flush-interval: 1h}");
      toyctl.run("stop", "order-1", "catalog").succeeded();
      sell(store, WRITTEN_ORDERS, ORDERS, UNWRITTEN_PRODUCT, "Fox");
      Files.write(store.directory().resolve("at-kill.txt"), answers(store));
      toyctl
          .run("stop", "--kill", "order-3", "catalog-3", "order-2", "catalog-2", "frontend")
          .succeeded();

      Path zip = ReleaseFiles.newFile("store-" + engine + "-*.zip");
      ZipFiles.add(zip, store.directory(), OMITTED.asPredicate().negate());
    }
  }

  private static void up(TestStore store, String settings) throws IOException {
    Path file = Files.writeString(store.directory().resolve("settings.yaml"), settings);
    store.toyctl().run("up", "--config=" + file, "--skip-cache", "--wait-timeout=180").succeeded();
    store.awaitHealthy();
  }

  /** Places the orders from {@code first} to before {@code end}, and changes two products. */
  private static void sell(TestStore store, int first, int end, String added, String retired) {
    addProduct(store, added);
    assertThat(buyWithKey(store, first).status()).isEqualTo(200);
    store.buy(added, 2);
    store.buy(retired, 3);
    change(store, "retire-" + first, "{\"action\":\"retire\",\"name\":\"" + retired + "\"}");
    for (int number = first + 3; number < end; number++) {
      assertThat(buyWithKey(store, number).status()).isEqualTo(200);
    }
  }

  /** Sends the purchase of the order with this number. */
  static TestStore.Answer buyWithKey(TestStore store, int number) {
    return store.post(
        "/orders", TestStore.purchase("Tux", number + 1), "Idempotency-Key", "order-" + number);
  }

  /** Adds and changes a product. A repetition succeeds only if the store recognises the key. */
  static void addProduct(TestStore store, String name) {
    change(
        store,
        "add-" + name.hashCode(),
        """
        {"action":"add","name":"%1$s","price":12.5,"quantity":20},
        {"action":"price","name":"%1$s","price":13.75},
        {"action":"restock","name":"%1$s","quantity":5}
        """
            .formatted(name));
  }

  private static void change(TestStore store, String key, String changes) {
    String body = "{\"user\":\"ada\",\"changes\":[" + changes + "]}";
    TestStore.Answer answer = store.post("/product-changes", body, "Idempotency-Key", key);
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
  }

  /** The products, their changes, the orders that are not archived, and the running hash. */
  static Set<String> answers(TestStore store) {
    Set<String> facts = new TreeSet<>();
    for (String path :
        List.of("/products", "/product-changes", "/orders?after=" + (ARCHIVED_ORDERS - 1))) {
      JsonFacts.values(path, store.get(store.frontEnd() + path).json().required("data"), facts);
    }
    facts.add("hash = " + store.get(store.orderReplica(3) + "/status").json().required("hash"));
    return facts;
  }
}
