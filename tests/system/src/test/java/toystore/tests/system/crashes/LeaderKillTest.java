package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.tests.system.DatabaseFiles;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/**
 * Clients buy while the leader is repeatedly killed and restarted (P1, P2, P3, P6), first on the
 * built-in engine and then on Apache Ratis. The tests use the same store in a fixed order, because
 * starting a store takes much CPU time. Therefore they also test the move from one engine to the
 * other.
 *
 * <p>{@code -Drepetitions=30} lengthens the run.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@LongSuite.Faults
class LeaderKillTest {
  private static final int CLIENTS = 3;
  private static final int KILLS = LongSuite.repetitions(3);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");

  private static final int FAILED = 1;
  private static final int IN_USE = 6;

  /**
   * With this setting, the replica with the highest id leads again soon after its restart, so that
   * the next kill hits the same replica.
   */
  private static final String SETTINGS = "raft: {caught-up-for: 1s}\n";

  /** All acknowledged orders by number, each as number, product and quantity. */
  private static final Map<Long, String> ACKNOWLEDGED = new TreeMap<>();

  @AutoClose private static TestStore store;

  @BeforeAll
  static void start() {
    store = TestStore.startWithSettings(SETTINGS, PRODUCTS.toArray(String[]::new));
  }

  @Test
  @Order(1)
  @DisplayName("Kills of the leader on the built-in engine cause no error")
  void leaderIsKilledOnTheBuiltInEngine() throws InterruptedException {
    killLeaderRepeatedly();
  }

  private static void killLeaderRepeatedly() throws InterruptedException {
    try (Buyers buyers = new Buyers(store, PRODUCTS, CLIENTS, PAUSE)) {
      for (int kill = 1; kill <= KILLS; kill++) {
        buyers.buyWithout(store, store.awaitLeader());
      }
      Map<Long, String> bought = buyers.finish();
      assertThat(ACKNOWLEDGED).doesNotContainKeys(bought.keySet().toArray(Long[]::new));
      ACKNOWLEDGED.putAll(bought);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + store.describe(), e);
    }
    store.assertExact();
  }

  private static ToyctlProcess.Outcome convert(String to, String... options) {
    return store
        .toyctl()
        .run(
            Stream.concat(Stream.of("engine", "convert", "--to", to), Stream.of(options))
                .toArray(String[]::new));
  }

  @Test
  @Order(2)
  @DisplayName("After a crash of all nodes, the store moves to Ratis, also after an interruption")
  void storeMovesToRatis() throws IOException {
    convert("ratis").exitedWith(IN_USE);
    for (String node : List.of("frontend", "catalog", "order-1", "order-2", "order-3")) {
      store.kill(node);
    }

    // One of the logs cannot be moved, so the change stops in the middle.
    Path vote = voteOf("order-1");
    Path aside = Files.move(vote, vote.resolveSibling("aside"));
    assertThat(convert("ratis", "--skip-verify").exitedWith(FAILED).err())
        .contains("order-1", "vote", "engine convert --to builtin");
    assertThat(store.toyctl().run("up").exitedWith(FAILED).err())
        .contains("engine convert --to ratis");

    Files.move(aside, vote);
    convert("ratis").succeeded();
    assertThat(store.data().resolve("order-1/raft.previous")).doesNotExist();
    store.toyctl().succeeds("up", "--skip-cache");
  }

  private static Path voteOf(String node) throws IOException {
    try (Stream<Path> files = Files.walk(store.data().resolve(node))) {
      return files.filter(file -> file.endsWith("raft-meta")).findFirst().orElseThrow();
    }
  }

  @Test
  @Order(3)
  @DisplayName("Kills of the leader on Ratis cause no error")
  void leaderIsKilledOnRatis() throws InterruptedException {
    killLeaderRepeatedly();
  }

  @Test
  @Order(4)
  @DisplayName("The store moves back, and its logs contain exactly the acknowledged orders")
  void storeMovesBackWithExactlyTheAcknowledgedOrders() {
    store.down();
    convert("builtin", "--skip-verify").succeeded();
    store.toyctl().succeeds("up", "--skip-cache");
    long last = store.buy("Tux", 1);
    ACKNOWLEDGED.put(last, last + " Tux 1");
    store.assertExact();
    store.down();

    DatabaseFiles.assertEachReplicaHas(store.data(), ACKNOWLEDGED);
  }
}
