package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/** What a backup of crashed replicas proves. */
class StoppedBackupTest {
  @LongSuite.Backups
  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @DisplayName("A backup of crashed replicas stops a store only for an order that was committed")
  void provesOnlyCommittedOrders(String engine) throws Exception {
    // With this interval, only the logs have the acknowledged order.
    String settings = TestStore.engineSetting(engine) + "\nstorage: {flush-interval: 1h}\n";
    try (TestStore store = TestStore.startWithShippedProducts(settings)) {
      store.down();
      Path snapshot = store.directory().resolve("snapshot");
      FileTrees.copy(store.data(), snapshot);
      store.toyctl().succeeds("up", "--skip-cache");
      store.awaitHealthy();
      store.buy("Tux", 1);

      List<Long> pids =
          TestStore.ORDER_NODES.stream()
              .map(node -> store.status(node).get("pid").asLong())
              .toList();
      pids.subList(0, 2).forEach(pid -> TestStore.signal(pid, "STOP"));
      try {
        assertThat(store.post("/orders", TestStore.purchase("Fox", 1)).status()).isEqualTo(503);
      } finally {
        pids.forEach(pid -> TestStore.signal(pid, "KILL"));
      }
      store.down();
      String saved = store.toyctl().succeeds("backup", "create", "--stopped").out();
      assumeTrue(saved.contains("2 orders"), "the leader gave up before it logged the purchase");

      // The followers elect a leader that lacks the second order.
      store.toyctl().succeeds("start", "catalog", "order-1", "order-2", "frontend");
      await().until(() -> store.post("/orders", TestStore.purchase("Tux", 1)).status() == 200);
      assertThat(store.toyctl().succeeds("up", "--skip-cache").err())
          .contains("1 sale", "never have been acknowledged")
          .doesNotContain("rolled back");
      assertThat(store.buy("Tux", 1)).isEqualTo(2);

      store.down();
      Files.move(store.data(), store.directory().resolve("later"));
      Files.move(snapshot, store.data());
      ToyctlProcess.Outcome up = store.toyctl().run("up", "--skip-cache");
      assertThat(up.err()).contains("rolled back", "2 sales");
      assertThat(store.post("/orders", TestStore.purchase("Tux", 1)).status()).isEqualTo(503);
    }
  }
}
