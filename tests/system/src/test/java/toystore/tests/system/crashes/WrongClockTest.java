package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import toystore.client.ToyStore;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.tests.system.ClockShim;
import toystore.tests.system.TestStore;

/** Sets the wall clocks of running nodes forward and back while clients buy (P2, P3, P6). */
@EnabledIf(
    value = "toystore.lab.faults.PreloadedLibrary#isSupported",
    disabledReason = "needs Linux with gcc")
@LongSuite.Faults
@Order(Integer.MAX_VALUE)
class WrongClockTest {
  private static final List<String> NODES =
      List.of("catalog", "order-1", "order-2", "order-3", "frontend");
  private static final int CLIENTS = 4;
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final List<String> PRODUCTS = List.of("Tux", "Fox");

  /** The number of purchases for which the test waits after each change of a clock. */
  private static final int PURCHASES = 6;

  /** With this retention, the catalog deletes old holds 20 times a second. */
  private static final String SETTINGS =
      """
      raft: {caught-up-for: 1s}
      catalog: {retention: 20s, doubt-after: 2s}
      """;

  private static final List<Duration> STEPS =
      List.of(
          Duration.ofSeconds(1),
          Duration.ofSeconds(-1),
          Duration.ofHours(1),
          Duration.ofHours(-1),
          Duration.ofDays(2),
          Duration.ofDays(-2),
          Duration.ofDays(400),
          Duration.ofDays(-400));

  private static ClockShim clocks;
  @AutoClose private static TestStore store;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    clocks = ClockShim.forNodes(directory, NODES);
    store =
        TestStore.startWithEnvironment(
            clocks.environment(), SETTINGS, PRODUCTS.toArray(String[]::new));
  }

  @BeforeEach
  void setAllRight() {
    set(NODES, Duration.ZERO);
  }

  private static void set(List<String> nodes, Duration ahead) {
    nodes.forEach(node -> clocks.set(node, ahead));
  }

  @Test
  @DisplayName(
      "After a clock was two days ahead during one purchase, a new order leader still sells")
  void newLeaderSellsAfterAClockWasAhead() {
    for (String node : List.of("catalog", store.awaitLeader())) {
      clocks.set(node, Duration.ofDays(2));
      var _ = store.buy("Tux", 1);
      clocks.set(node, Duration.ZERO);
      for (int i = 0; i < PURCHASES; i++) {
        var _ = store.buy("Tux", 1);
      }
      restart(store.awaitLeader());
      var _ = store.buy("Tux", 1);
    }
    store.assertExact();
  }

  @Test
  @DisplayName("Purchases go on while the clock of one node, or of all nodes, is wrong")
  void purchasesGoOnWhileClocksAreWrong() throws Exception {
    try (Buyers buyers = new Buyers(store, PRODUCTS, CLIENTS, PAUSE)) {
      for (List<String> group : groups()) {
        for (Duration step : STEPS) {
          set(group, step);
          buyers.awaitMore(PURCHASES, group + " by " + step);
        }
        if (group.size() == 1) {
          String warning = group.getFirst() + ": its clock is 400 days behind the others";
          await()
              .untilAsserted(
                  () -> assertThat(store.toyctl().run("status").out()).contains(warning));
        } else {
          restart(store.awaitLeader());
          buyers.awaitMore(PURCHASES, "new leader while these clocks are wrong: " + group);
        }
        set(group, Duration.ZERO);
        buyers.awaitMore(PURCHASES, group + " right again");
      }
      var _ = buyers.finish();
      store.assertExact();
    }
  }

  /** A round has 12 restarts. In eight rounds, each kind of node meets each wrong time. */
  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  @DisplayName(
      "The store sells after nodes were restarted with wrong clocks, and with corrected clocks")
  void nodesThatStartWithWrongClocksSell() throws Exception {
    // The only catalog and the only front end restart too, so the clients repeat as a shop does.
    try (ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(3));
        Buyers buyers =
            new Buyers(
                (name, quantity) -> client.buy(name, quantity).orderNumber(),
                PRODUCTS,
                CLIENTS,
                PAUSE)) {
      for (int round = 0; round < LongSuite.repetitions(1); round++) {
        // The order replicas are alike, so they take turns.
        List<List<String>> groups =
            List.of(
                List.of("catalog"),
                List.of("order-" + (3 - round % 3)),
                List.of("frontend"),
                NODES);
        for (List<String> group : groups) {
          Duration step = STEPS.reversed().get((round + groups.indexOf(group)) % STEPS.size());
          String when = group + " by " + step;
          set(group, step);
          buyers.awaitMore(PURCHASES, when);
          restart(store.awaitLeader());
          restart(group.getFirst());
          buyers.awaitMore(PURCHASES, "started again, " + when);
          set(group, Duration.ZERO);
          buyers.awaitMore(PURCHASES, "after the clocks were corrected: " + when);
          restart(store.awaitLeader());
          buyers.awaitMore(PURCHASES, "new leader after the clocks were corrected: " + when);
        }
        store.assertExact();
      }
      var _ = buyers.finish();
      store.assertExact();
    }
  }

  /** One group for each node, and one group of all nodes. */
  private static List<List<String>> groups() {
    return Stream.concat(NODES.stream().map(List::of), Stream.of(NODES)).toList();
  }

  private static void restart(String node) {
    store.kill(node);
    var _ = store.startNode(node);
  }
}
