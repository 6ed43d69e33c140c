package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.internal.message.ReplicaHashes;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.settings.StoreConfig;
import toystore.tests.support.files.KeptAfterFailure;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;

/** Plants a bug by which the order leader stores another quantity than its followers. */
class HashAlarmTest {
  private static final String WRONG = "order-3";

  @TempDir private Path temp = Path.of("");
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  @Test
  @Tag("slow")
  @DisplayName("A replica that differs is named and serves nobody, and the advice repairs it")
  void namesAndRepairsAReplica() throws Exception {
    check("builtin");
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("The same holds on Ratis")
  void namesAndRepairsAReplicaOnRatis() throws Exception {
    check("ratis");
  }

  private void check(String engine) throws Exception {
    ThrowawayStorePlan plan =
        ThrowawayStorePlan.minimal(1)
            .withSettings(Map.of("replication.engine", engine))
            .withOverridingClasses(List.of(PlantedBug.OTHER_QUANTITY.plant(temp)));
    try (ThrowawayStore store = ThrowawayStore.start(plan);
        var _ = KeptAfterFailure.logs(store.data())) {
      StoreConfig config = store.config();
      ToyctlInTest toyctl =
          new ToyctlInTest(
              List.of(
                  "--data=" + store.data(),
                  "--config=" + store.data().resolveSibling("common.yaml"),
                  "--port-base=" + config.portBase(),
                  "--timeout=60"));
      String shop = store.frontEnds().getFirst();
      await().until(() -> status(toyctl).get("leader").asString().equals(WRONG));
      buy(shop, 1);
      buy(shop, 7);

      JsonNode named =
          await().until(() -> status(toyctl), status -> !status.get("warnings").isEmpty());
      assertThat(named.get("health").asString()).isEqualTo("degraded");
      assertThat(named.get("warnings").valueStream().map(JsonNode::asString))
          .singleElement()
          .asString()
          .startsWith(WRONG + " " + ReplicaHashes.ALARM)
          .endsWith("On 127.0.0.1, run 'toyctl heal " + WRONG + "'");
      assertThat(toyctl.run("doctor").out()).contains(WRONG + " differs");
      assertThat(diverged(config)).containsExactly(WRONG);

      await().until(() -> status(toyctl).get("leader").asString().equals("order-2"));
      buy(shop, 2);
      for (String path : List.of("/orders/1", "/orders", "/all/events", "/restores", "/missed")) {
        assertThat(get(config.url(config.node(WRONG)) + path).statusCode()).as(path).isEqualTo(503);
      }
      for (int turn = 0; turn < TestStore.ORDER_NODES.size(); turn++) {
        assertThat(get(shop + "/orders/1").body()).contains("\"quantity\":7");
      }
      assertThat(toyctl.run("verify", "-o", "json").json().get("replicas"))
          .filteredOn(replica -> replica.get("result").asString().equals("diverged"))
          .extracting(replica -> replica.get("node").asString())
          .containsExactly(WRONG);

      toyctl.run("heal", WRONG).succeeded();
      await().until(() -> status(toyctl).get("leader").asString().equals(WRONG));
      assertThat(status(toyctl).get("warnings")).isEmpty();
      assertThat(diverged(config)).isEmpty();
      toyctl.run("verify").succeeded();
    }
  }

  private static JsonNode status(ToyctlInTest toyctl) {
    return toyctl.run("status", "-o", "json").json();
  }

  /** The replicas whose metric makes the alert fire. */
  private List<String> diverged(StoreConfig config) {
    return TestStore.ORDER_NODES.stream()
        .filter(node ->
            get(config.observeUrl(config.node(node)) + "/metrics")
                .body()
                .lines()
                .anyMatch(line -> line.matches("toystore_orders_diverged.* 1(\\.0)?")))
        .toList();
  }

  private void buy(String shop, int quantity) {
    HttpRequest.Builder purchase =
        HttpRequest.newBuilder(URI.create(shop + "/orders"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(TestStore.purchase("Tux", quantity)));
    assertThat(send(purchase).body()).contains("order_number");
  }

  private HttpResponse<String> get(String url) {
    return send(HttpRequest.newBuilder(URI.create(url)));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(
            request.version(HttpClient.Version.HTTP_1_1).timeout(Duration.ofMinutes(1)).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }
}
