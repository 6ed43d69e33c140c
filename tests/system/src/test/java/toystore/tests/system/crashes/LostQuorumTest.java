package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.tests.system.ApiDocument;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/**
 * Kills most or all nodes of one store at once. With one of three replicas, no purchase can be
 * decided, but no order is lost.
 */
@Tag("slow")
class LostQuorumTest {
  /** Without a quorum, a purchase waits until its deadline. */
  private static final String SETTINGS = "http: {request-deadline: 7s}\n";

  private static final long STOCKED = 1_000_000_000;

  @AutoClose private static TestStore store;

  @BeforeAll
  static void start() {
    store = TestStore.startWithSettings(SETTINGS, "Tux", "Fox");
  }

  /** A test that fails can leave nodes down. The other test must not fail because of this. */
  @BeforeEach
  void startAllNodes() {
    store.toyctl().succeeds("up", "--skip-cache");
  }

  private static void assertAllEqual() {
    assertThat(store.verify().succeeded().json().get("result").asString()).isEqualTo("equal");
  }

  @Test
  @DisplayName("With one replica left, purchases get 503, and orders can still be read")
  void oneReplicaRefusesPurchasesAndServesReads() {
    long number = store.buy("Tux", 1);
    // The two other replicas are a majority, so they can commit the order without order-1. Without
    // a leader, order-1 would never learn that the order is committed.
    await()
        .atMost(Duration.ofSeconds(90))
        .until(() -> store.status("order-1").get("orders").asLong() > number);
    store.kill("order-2");
    store.kill("order-3");
    String key = "made-while-there-was-no-quorum";

    TestStore.Answer refused =
        store.post("/orders", TestStore.purchase("Tux", 2), "Idempotency-Key", key);

    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.header("Retry-After")).isNotEmpty();
    assertThat(refused.json().at("/error/message").asString()).contains("is safe");
    ApiDocument.read(store).check(new ApiDocument.Operation("POST", "/orders"), refused);
    await()
        .untilAsserted(() -> {
          ToyctlProcess.Outcome status = store.toyctl().run("status", "-o", "json").exitedWith(11);
          assertThat(status.json().get("health").asString()).isEqualTo("no-quorum");
        });
    // On a busy machine, the only replica can take longer to answer than the front end waits.
    await()
        .atMost(Duration.ofSeconds(90))
        .until(() -> store.get(store.frontEnd() + "/orders/" + number).status() == 200);
    TestStore.Answer full =
        await()
            .until(
                () -> store.get(store.frontEnd() + "/orders/" + number + "?view=full"),
                answer -> answer.status() == 200);
    assertThat(full.json().get("data").has("cancelled")).as("unknown without a leader").isFalse();

    store.startNode("order-2");
    TestStore.Answer placed =
        await()
            .atMost(Duration.ofSeconds(90))
            .until(
                () -> store.post("/orders", TestStore.purchase("Tux", 2), "Idempotency-Key", key),
                answer -> answer.status() == 200);
    assertThat(placed.json().at("/data/order_number").asLong()).isEqualTo(number + 1);
    store.startNode("order-3");
    assertAllEqual();
    await()
        .atMost(Duration.ofSeconds(90))
        .untilAsserted(() -> assertThat(store.quantities()).containsEntry("Tux", STOCKED - 3));
  }

  @Test
  @DisplayName("After all nodes are killed at once, the store restarts with every order")
  void allNodesRestartWithEveryOrder() {
    long first = store.buy("Fox", 1);
    for (int i = 1; i < 10; i++) {
      assertThat(store.buy("Fox", 1)).isEqualTo(first + i);
    }
    for (String node : List.of("order-1", "order-2", "order-3", "catalog", "frontend")) {
      store.kill(node);
    }

    store.toyctl().succeeds("up");

    for (long number = first; number < first + 10; number++) {
      assertThat(store.get(store.frontEnd() + "/orders/" + number).status()).isEqualTo(200);
    }
    assertThat(store.buy("Fox", 1)).isEqualTo(first + 10);
    assertThat(store.quantities()).containsEntry("Fox", STOCKED - 11);
    assertAllEqual();
  }
}
