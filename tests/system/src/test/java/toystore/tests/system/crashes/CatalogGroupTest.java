package toystore.tests.system.crashes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.protocol.api.Draw;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.random.Seeds;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.BoxOffice;
import toystore.tests.system.DatabaseFiles;
import toystore.tests.system.TestStore;

/**
 * Uses three catalog nodes and two front ends. If a catalog node is killed or loses all its data,
 * clients wait but see no errors. The test checks the promises P1 to P4 of
 * docs/internals/correctness.md, and P5 across front ends.
 */
@LongSuite.Faults
@Isolated("eight nodes need both cores")
class CatalogGroupTest {
  private static final int CLIENTS = 8;
  private static final long PAUSE_NANOS = 10_000_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final List<String> NAMES = List.of("Tux", "Fox", "Lego");

  /**
   * The number of entries after which the Raft log has deleted at least one file of old entries.
   */
  private static final int ENTRIES_UNTIL_DROP = 1_300;

  private static final int SNAPSHOT_ENTRIES = 300;
  private static final int WRITERS = 100;

  private static final String SETTINGS =
      """
      frontends: 2
      catalog:
        replicas: 3
      raft:
        snapshot-entries: %d
        preserve-entries: 20
      """
          .formatted(SNAPSHOT_ENTRIES);

  private final Map<Long, String> acknowledged = new ConcurrentSkipListMap<>();
  private final List<Object> failures = new CopyOnWriteArrayList<>();
  private final AtomicBoolean stop = new AtomicBoolean();

  @Test
  @DisplayName("Clients do not notice that a catalog node is killed or loses all its data")
  void clientsDoNotNoticeTheLossOfACatalogNode() throws Exception {
    long seed = Seeds.printed();
    try (TestStore store = TestStore.startWithSettings(SETTINGS, NAMES.toArray(String[]::new))) {
      List<Thread> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        int client = i;
        Random random = new Random(seed + i);
        clients.add(Thread.ofVirtual().start(() -> runClient(store, client, random)));
      }
      lengthenLog(store, ENTRIES_UNTIL_DROP);
      String first = catalogLeader(store);
      store.kill(first);
      assertThat(store.status().get("health").asString()).isIn("degraded", "no-quorum");
      awaitPurchases();
      lengthenLog(store, 2 * SNAPSHOT_ENTRIES);
      store.startNode(first);

      String next = catalogLeader(store);
      store.kill(next);
      FileTrees.delete(store.data().resolve(next));
      awaitPurchases();
      // Without its files, the node does not know its votes, so an operator must heal the node.
      store.toyctl().run("start", next).exitedWith(1);
      store.toyctl().succeeds("heal", next);
      awaitPurchases();
      assertThat(Files.readString(store.data().resolve("logs/" + next + ".log"), UTF_8))
          .as("the leader's log no longer contains the entries that the node missed")
          .contains("installed the state of ");

      stop.set(true);
      for (Thread client : clients) {
        assertThat(client.join(TIMEOUT)).isTrue();
      }
      assertThat(failures).as("seed " + seed).isEmpty();
      check(store);
    } finally {
      stop.set(true);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @DisplayName("An opening, its draw and the turns outlast the loss of both leaders")
  void queueOutlastsItsLeaders(String engine) throws Exception {
    try (TestStore store =
        TestStore.startWithSettings(SETTINGS + "replication:\n  engine: " + engine + "\n", "Tux")) {
      BoxOffice shop = new BoxOffice(store);
      shop.change(
          "add-pool Hall 'quantity':2,'queue':true,'opens_at':'2999-01-01T00:00:00Z'",
          BoxOffice.product("Adult", 100, "Hall 1"));
      List<String> waiting =
          IntStream.range(0, 8).mapToObj(i -> shop.enter("Adult 1", "c" + i)).toList();
      String first = catalogLeader(store);
      shop.change("set Hall 'opens_at':'" + Instant.now().plusSeconds(1) + "'");
      store.kill(first);
      shop.await("/pools/Hall", "state quantity reserved waiting", "open 0 2 6");

      Draw draw = new Draw("Hall", seeds(shop).getFirst(), waiting.size());
      List<String> order =
          waiting.stream()
              .sorted(
                  Comparator.comparing(
                      path -> draw.lot(path.substring(path.lastIndexOf('/') + 1)),
                      Arrays::compareUnsigned))
              .toList();
      store.kill(store.status().get("leader").asString());
      shop.release(order.getFirst());
      shop.await(order.get(2), "state", "reserved");
      assertThat(order.subList(3, 8))
          .map(path -> store.get(store.frontEnd(2) + path).json().at("/data/ahead").asInt(-1))
          .containsExactly(0, 1, 2, 3, 4);
      BoxOffice.refused(shop.order("Adult", 1, null), "others_waiting");
      assertThat(seeds(shop)).containsExactly(draw.seed());
    }
  }

  private static List<String> seeds(BoxOffice shop) {
    return shop.get("/events?view=full&limit=1000").json().findValuesAsString("seed");
  }

  /** Buys at one front end and reads at the other front end, which must not return older data. */
  private void runClient(TestStore store, int client, Random random) {
    while (!stop.get()) {
      String name = NAMES.get(random.nextInt(NAMES.size()));
      int quantity = 1 + random.nextInt(3);
      try {
        TestStore.Answer bought =
            store.send(
                HttpRequest.newBuilder(URI.create(store.frontEnd(1 + client % 2) + "/orders"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(TestStore.purchase(name, quantity))));
        TestStore.Answer seen = store.get(store.frontEnd(2 - client % 2) + "/products/" + name);
        if (bought.status() != 200 || seen.status() != 200) {
          failures.add(bought + " and " + seen);
          continue;
        }
        long number = bought.json().at("/data/order_number").asLong();
        if (acknowledged.put(number, name + " " + quantity) != null) {
          failures.add("order " + number + " was acknowledged twice");
        }
        if (version(seen.header("ETag")) < version(bought.header("Product-Version"))) {
          failures.add("stale: " + seen + " after " + bought);
        }
      } catch (RuntimeException e) {
        failures.add(e);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static long version(String header) {
    return Long.parseLong(header.replace("\"", ""));
  }

  private void awaitPurchases() {
    int before = acknowledged.size();
    await().atMost(TIMEOUT).until(() -> acknowledged.size() > before + 5 * CLIENTS);
  }

  private static String catalogLeader(TestStore store) {
    return await()
        .atMost(TIMEOUT)
        .until(() -> store.status().get("catalog_leader"), JsonNode::isString)
        .asString();
  }

  /** Makes the catalog log longer by at least this many entries, which change no data. */
  private static void lengthenLog(TestStore store, int entries) throws Exception {
    AtomicInteger left = new AtomicInteger(entries);
    // Leadership can move meanwhile, for example to the highest id.
    while (left.get() > 0) {
      URI fence = URI.create(store.status(catalogLeader(store)).get("url").asString() + "/fence");
      Callable<Integer> writer =
          () -> {
            int status;
            do {
              status =
                  store
                      .send(HttpRequest.newBuilder(fence).POST(HttpRequest.BodyPublishers.noBody()))
                      .status();
            } while (status == 200 && left.decrementAndGet() > 0);
            return status;
          };
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (Future<Integer> last : threads.invokeAll(Collections.nCopies(WRITERS, writer))) {
          assertThat(last.get()).isIn(200, 421, 503);
        }
      }
    }
  }

  private void check(TestStore store) {
    JsonNode verified = store.verify().succeeded().json();
    assertThat(verified.get("result").asString()).isEqualTo("equal");
    assertThat(verified.get("catalogs")).hasSize(3);
    verified.get("stock").forEach(s -> assertThat(s.get("exact").asBoolean()).isTrue());
    await()
        .untilAsserted(
            () -> assertThat(store.status().get("health").asString()).isEqualTo("healthy"));
    store.down();

    List<String> log = DatabaseFiles.orders(store.data(), "order-3");
    assertThat(log.size()).isGreaterThanOrEqualTo(acknowledged.size());
    acknowledged.forEach((number, what) -> {
      String[] row = log.get(Math.toIntExact(number)).split(" ", -1);
      assertThat(row[3] + " " + row[4]).isEqualTo(what);
    });
    for (String table : List.of("products", "open_holds", "ended_holds")) {
      String sql = "SELECT * FROM " + table + " ORDER BY 1";
      List<String> expected = DatabaseFiles.rows(store.data(), "catalog-3", "catalog", sql);
      assertThat(DatabaseFiles.rows(store.data(), "catalog-2", "catalog", sql))
          .as(table)
          .isEqualTo(expected);
      assertThat(DatabaseFiles.rows(store.data(), "catalog", "catalog", sql))
          .as(table)
          .isEqualTo(expected);
    }
  }
}
