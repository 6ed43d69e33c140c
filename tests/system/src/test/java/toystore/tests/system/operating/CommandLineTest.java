package toystore.tests.system.operating;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;

/**
 * Checks the behaviour on which scripts rely: exit codes, JSON output, and failed starts that leave
 * no nodes running.
 */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class CommandLineTest {
  @TempDir Path temp;

  @Test
  @DisplayName("A second toyctl up changes nothing")
  void secondUpChangesNothing(TestStore store) {
    JsonNode before = store.status().get("nodes");

    store.toyctl().succeeds("up");

    assertThat(store.status().get("nodes").findValuesAsString("pid"))
        .isEqualTo(before.findValuesAsString("pid"));
  }

  @Test
  @DisplayName("The status contains all documented fields")
  void statusHasAllDocumentedFields(TestStore store) {
    JsonNode status = store.awaitHealthy();

    assertThat(status.get("term").isIntegralNumber()).isTrue();
    assertThat(status.get("nodes")).hasSize(5);
    for (JsonNode node : status.get("nodes")) {
      assertThat(node.propertyStream().map(Map.Entry::getKey))
          .contains(
              "node",
              "role",
              "state",
              "pid",
              "url",
              "commit_index",
              "applied_index",
              "lag",
              "orders",
              "uptime_s");
      assertThat(node.get("state").asString()).isEqualTo("ready");
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("A node that is stopped logs that it stops")
  void stoppedNodeLogsItsStop(TestStore store) throws IOException {
    store.toyctl().succeeds("restart", "order-1");

    assertThat(store.data().resolve("logs").resolve("order-1.log"))
        .content()
        .contains("order-1 stops");
  }

  @Test
  @DisplayName("A port in use gives exit code 6, and no node is started")
  void portInUseIsExitCode6(TestStore store) {
    Path data = temp.resolve("other");
    ToyctlInTest other =
        new ToyctlInTest(
            List.of("--data", data.toString(), "--port-base", Integer.toString(store.portBase())));

    assertThat(other.run("up").exitedWith(6).err()).contains("port in use").contains("try:");
    assertThat(other.run("status", "-o", "json").json().get("nodes"))
        .hasSize(5)
        .noneMatch(node -> node.hasNonNull("pid"));
    assertThat(data.resolve("order-1")).doesNotExist();
  }

  @Test
  @DisplayName("The data directory of another cluster gives exit code 6")
  void dataOfAnotherClusterIsExitCode6(TestStore store) {
    ToyctlInTest other =
        new ToyctlInTest(
            List.of(
                "--data",
                store.data().toString(),
                "--port-base",
                Integer.toString(store.portBase() + 300)));

    assertThat(other.run("up").exitedWith(6).err()).contains(Integer.toString(store.portBase()));
  }

  @Test
  @DisplayName("An unknown setting gives exit code 2, and the message names the setting")
  void unknownSettingIsExitCode2AndNamed() throws IOException {
    Path config = Files.writeString(temp.resolve("c.yaml"), "cache:\n  sise: 8\n", UTF_8);
    ToyctlInTest toyctl =
        new ToyctlInTest(
            List.of("--data", temp.resolve("d").toString(), "--config", config.toString()));

    assertThat(toyctl.run("up").exitedWith(2).err()).contains("cache.sise");
    assertThat(temp.resolve("d")).doesNotExist();
  }

  @Test
  @DisplayName("An invalid catalog file gives exit code 2, and the message names the line")
  void invalidCatalogIsExitCode2WithItsLine() throws IOException {
    Path catalog =
        Files.writeString(
            temp.resolve("c.csv"), "name,price,quantity\nTux,1.99,5\nFox,cheap,5\n", UTF_8);
    ToyctlInTest toyctl =
        new ToyctlInTest(List.of("--data", temp.resolve("d").toString(), "--port-base", "21000"));

    assertThat(toyctl.run("up", "--catalog", catalog.toString()).exitedWith(2).err())
        .contains("c.csv:3")
        .contains("cheap");
    assertThat(temp.resolve("d")).doesNotExist();
  }

  @Test
  @Tag("slow")
  @DisplayName("A store that is not running gives exit code 3, and the message suggests toyctl up")
  void stoppedStoreIsExitCode3WithAdvice() {
    ToyctlProcess toyctl =
        new ToyctlProcess("--data", temp.resolve("d").toString(), "--port-base", "21000");

    assertThat(toyctl.run("buy", "Tux", "1").exitedWith(3).err()).contains("toyctl up");
  }

  @Test
  @Tag("slow")
  @DisplayName("toyctl load reads every order back, and its report has all documented fields")
  void loadReportsDocumentedFieldsAndVerifies(TestStore store) {
    ToyctlProcess.Outcome outcome =
        store.toyctl().succeeds("load", "--yes", "--requests", "200", "--seed", "1", "-o", "json");

    JsonNode report = outcome.json();
    assertThat(report.get("queries").asLong()).isEqualTo(200);
    assertThat(report.get("errors").asLong()).isZero();
    assertThat(report.get("mismatches").asLong()).isZero();
    assertThat(report.get("verified").asLong()).isEqualTo(report.get("orders").asLong());
    for (String kind : List.of("query", "buy")) {
      assertThat(report.get("latency_ms").get(kind).has("p50")).isTrue();
      assertThat(report.get("latency_ms").get(kind).has("p99")).isTrue();
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("toyctl order why tells where an order came from, and which orders do not exist")
  void orderWhyTellsTheOrigin(TestStore store) {
    long number = store.buy("Fox", 1);
    // The catalog learns the outcome of the first hold together with a later purchase.
    store.buy("Fox", 1);

    await()
        .atMost(Duration.ofSeconds(90))
        .untilAsserted(() -> {
          JsonNode origin =
              store.toyctl().succeeds("order", "why", Long.toString(number), "-o", "json").json();
          assertThat(origin.at("/order/number").asLong()).isEqualTo(number);
          assertThat(origin.get("placed_by").asString()).isIn(TestStore.ORDER_NODES);
          assertThat(origin.get("term").asLong()).isPositive();
          assertThat(origin.at("/hold/state").asString()).isEqualTo("settled");
          assertThat(origin.get("replicas").findValuesAsString("way"))
              .containsExactly("applied", "applied", "applied");
        });
    assertThat(store.toyctl().run("order", "why", "987654321").exitedWith(1).err())
        .contains("order 987654321: order not found")
        .contains("order list");
  }

  @Test
  @DisplayName("Products are changed while the store runs, and caches show each change at once")
  void productsAreChanged(TestStore store) {
    store.toyctl().succeeds("product", "add", "Owl", "--price", "12.50", "--quantity", "9");
    assertThat(store.product("Owl").json().at("/data/price").asString()).isEqualTo("12.5");
    ToyctlProcess.Outcome price = store.toyctl().succeeds("product", "price", "Owl", "13");
    assertThat(price.out()).contains("Owl: price 13.00, 9 in stock, version 2");
    assertThat(store.product("Owl").json().at("/data/price").asString()).isEqualTo("13.0");
    store.buy("Owl", 2);

    store.toyctl().succeeds("product", "retire", "Owl");
    assertThat(store.product("Owl").status()).isEqualTo(410);
    assertThat(store.quantities()).doesNotContainKey("Owl");
    assertThat(store.toyctl().run("buy", "Owl", "1").exitedWith(1).err())
        .contains("the product 'Owl' is no longer sold");
    assertThat(store.toyctl().succeeds("product", "history", "Owl", "-o", "csv").out())
        .contains(",add,Owl,12.50,9,1", ",price,Owl,13.00,,2", ",retire,Owl,,,4");
    store.toyctl().succeeds("verify");
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "Leadership moves on request, and returns if a change of the leader is not completed")
  void leadershipMovesAndReturns(TestStore store) {
    // Each transfer must succeed, but an election can undo it before the status shows it.
    await()
        .until(() -> {
          store.toyctl().succeeds("leader", "transfer", "order-1");
          return store.status().get("leader").asString().equals("order-1");
        });

    // The request of a toyctl that is killed before order-2 leads.
    HttpRequest.Builder declines =
        HttpRequest.newBuilder(
                URI.create(store.orderReplica(3) + "/leadership?declines=1&leader=order-2"))
            .POST(HttpRequest.BodyPublishers.noBody());
    assertThat(store.send(declines).status()).isEqualTo(200);

    await()
        .atMost(Duration.ofSeconds(90))
        .until(() -> store.status().path("leader").asString().equals(TestStore.LEADER));
  }

  @Test
  @Tag("slow")
  @DisplayName("A product that is sold out is restocked")
  void soldOutProductIsRestocked(TestStore store) {
    long left = store.product("Giraffe").json().at("/data/quantity").asLong();
    store.buy("Giraffe", (int) left);

    await()
        .atMost(Duration.ofSeconds(90))
        .untilAsserted(() -> assertThat(store.quantities()).containsEntry("Giraffe", 100L));
  }
}
