package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Compares the answer of each view to "can people buy?" with a real purchase. */
@LongSuite.Faults
class VerdictTest {
  /** A walk through all sets changes the first nodes most often. */
  private static final List<String> NODES =
      List.of("frontend", "order-1", "catalog", "order-3", "order-2");

  private static final Duration PURCHASE_LIMIT = Duration.ofSeconds(1);

  @AutoClose private static TestStore store;

  private enum Fault {
    DEAD,
    SILENT
  }

  private final Map<String, Fault> faults = new HashMap<>();

  @BeforeAll
  static void start() {
    store = TestStore.startWithSettings("", "Tux");
  }

  @AfterEach
  void repair() {
    faults.keySet().forEach(node -> signal(node, "CONT"));
  }

  private static void signal(String node, String signal) {
    new RunFiles(store.data())
        .process(node)
        .ifPresent(process -> TestStore.signal(process.pid(), signal));
  }

  @Test
  @DisplayName("All views agree with a purchase without a front end, a majority or the catalog")
  void someSets() {
    startAll();
    toggle("frontend", Fault.SILENT);
    toggle("frontend", Fault.SILENT);
    toggle("order-3", Fault.SILENT);
    toggle("order-1", Fault.SILENT);
    await()
        .untilAsserted(
            () -> assertThat(store.status("order-2").get("state").asString()).isEqualTo("waiting"));
    toggle("order-1", Fault.SILENT);
    toggle("catalog", Fault.DEAD);
    await()
        .untilAsserted(() ->
            assertThat(store.toyctl().run("status").out())
                .startsWith("Nobody can buy: catalog does not answer.\n")
                .contains("frontend waiting: waits for the node catalog"));
  }

  @Test
  @Timeout(1_200)
  @DisplayName("All views agree with a purchase for every set of dead nodes")
  void everySetOfDeadNodes() {
    walkThroughAllSets(Fault.DEAD);
  }

  @Test
  @Timeout(1_200)
  @DisplayName("All views agree with a purchase for every set of silent nodes")
  void everySetOfSilentNodes() {
    walkThroughAllSets(Fault.SILENT);
  }

  /** Follows the Gray code, in which each set differs from the previous one by one node. */
  private void walkThroughAllSets(Fault fault) {
    startAll();
    IntStream.range(1, 1 << NODES.size())
        .forEach(step -> toggle(NODES.get(Integer.numberOfTrailingZeros(step)), fault));
  }

  private void startAll() {
    store.toyctl().succeeds("up", "--skip-cache");
    awaitAgreement();
  }

  /** Begins or ends the fault of a node. */
  private void toggle(String node, Fault fault) {
    boolean ends = faults.remove(node, fault);
    if (!ends) {
      faults.put(node, fault);
    }
    if (fault == Fault.SILENT) {
      signal(node, ends ? "CONT" : "STOP");
    } else if (ends) {
      // The node may not become ready while others are dead.
      assertThat(store.toyctl().run("start", node, "--wait-timeout", "2").exitCode()).isIn(0, 5);
    } else {
      store.kill(node);
    }
    awaitAgreement();
  }

  private void awaitAgreement() {
    Set<String> faulty = faults.keySet();
    boolean sells =
        !faulty.contains("frontend")
            && !faulty.contains("catalog")
            && TestStore.ORDER_NODES.stream().filter(faulty::contains).count() < 2;
    await("with " + faults)
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> {
          assertThat(buys()).as("a purchase").isEqualTo(sells);
          checkStatus(sells);
          if (!faulty.contains("frontend")) {
            checkFrontEnd(sells);
          }
        });
  }

  private static boolean buys() throws InterruptedException {
    try (ApiHttpClient http = new ApiHttpClient()) {
      return new Transport(http, List.of(store.frontEnd()), 0).buy("Tux", 1, null, PURCHASE_LIMIT)
          instanceof StoreResult.Answered;
    }
  }

  private void checkStatus(boolean sells) {
    ToyctlProcess.Outcome status = store.toyctl().run("status", "-o", "json");
    boolean allDead = faults.values().stream().filter(Fault.DEAD::equals).count() == NODES.size();
    assertThat(status.exitCode())
        .as("exit code of %s", status.out())
        .isEqualTo(allDead ? 3 : !sells ? 11 : faults.isEmpty() ? 0 : 10);
    checkCluster(status.json().get("cluster"), sells);
  }

  private static void checkFrontEnd(boolean sells) {
    JsonNode cluster =
        await("the front end listens")
            .ignoreExceptions()
            .until(() -> store.get(store.frontEnd() + "/cluster"), answer -> answer.status() == 200)
            .json();
    checkCluster(cluster.get("data"), sells);
    String observe = "http://127.0.0.1:" + (store.portBase() + 3 + TestStore.OBSERVE_OFFSET);
    assertThat(store.get(observe + "/health").status()).isEqualTo(sells ? 200 : 503);
    assertThat(store.get(observe + "/metrics").body().lines())
        .filteredOn(line -> line.startsWith("toystore_can_buy "))
        .containsExactly("toystore_can_buy " + (sells ? "1.0" : "0.0"));
  }

  private static void checkCluster(JsonNode cluster, boolean sells) {
    assertThat(cluster.at("/verdict/can_buy").asString()).as("%s", cluster).isEqualTo("" + sells);
    assertThat(Set.of("healthy", "degraded").contains(cluster.get("health").asString()))
        .as("the health of %s", cluster)
        .isEqualTo(sells);
  }
}
