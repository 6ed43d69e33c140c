package toystore.tests.system.crashes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.client.Sales;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.internal.time.Deadline;
import toystore.lab.faults.Fault;
import toystore.lab.faults.FaultyNetwork;
import toystore.lab.faults.LinkConditions;
import toystore.lab.faults.NetworkFault;
import toystore.lab.faults.PauseFault;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.settings.Role;
import toystore.tests.support.suites.LongSuite;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Loses the order leader silently while requests for a sold-out product are on their way to it.
 * Their messages arrive when it leads again and the units have returned. {@code -Dlate.losses=20}
 * repeats the loss.
 */
@Tag("slow")
class LateMessageTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String LEADER = "order-3";
  private static final int UNITS = 10;
  private static final int SPARE_LOSSES = 10;

  /** The path and the body of a request. */
  private record Write(String path, String body) {}

  private static final List<Write> WRITES =
      List.of(
          new Write("/orders", "{\"name\":\"Seat\",\"quantity\":1}"),
          new Write(
              "/checkouts", "{\"lines\":[{\"name\":\"Seat\",\"quantity\":1}],\"confirm\":true}"));

  @Test
  @DisplayName("A purchase or checkout that got status 409 never becomes an order")
  void refusalIsFinal() throws Exception {
    assertRefusalIsFinal("builtin");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("With Apache Ratis, a request that got status 409 never becomes an order either")
  void refusalIsFinalWithRatis() throws Exception {
    assertRefusalIsFinal("ratis");
  }

  private void assertRefusalIsFinal(String engine) throws Exception {
    // With this deadline, only their term can stop the late messages.
    Map<String, String> settings =
        Map.of(
            "replication.engine", engine,
            "http.request-deadline", "2m",
            "catalog.restock-to", "0");
    try (ApiHttpClient http = new ApiHttpClient();
        ThrowawayStore store =
            ThrowawayStore.start(
                ThrowawayStorePlan.minimal(0)
                    .withCatalog("name,price,quantity\nSeat,10.00," + UNITS + "\n")
                    .withNetworkFaults()
                    .withSettings(settings))) {
      int wanted = Integer.getInteger("late.losses", 1);
      int withLateMessages = 0;
      try {
        for (int loss = 0; withLateMessages < wanted && loss < wanted + SPARE_LOSSES; loss++) {
          withLateMessages += loseTheLeader(store, http, "all-" + loss) ? 1 : 0;
        }
      } catch (Exception | AssertionError e) {
        System.out.println(store.nodeLogs());
        throw e;
      }
      assertThat(withLateMessages).as("losses with late messages").isEqualTo(wanted);
    }
  }

  /**
   * Fails if a refused request takes effect.
   *
   * @return whether a message came late. None does if the front end was just asking for the term,
   *     or if an election had led it to another replica
   */
  private static boolean loseTheLeader(ThrowawayStore store, ApiHttpClient http, String key)
      throws Exception {
    ToyStore client = new ToyStore(new Transport(http, store.frontEnds(), 0), TIMEOUT, true);
    Sales sales = client.sales();
    FaultyNetwork network = store.network().orElseThrow();
    Basket everything = Basket.of(new Basket.Line("Seat", UNITS));
    awaitLeader(store);
    Checkout all = sales.create(everything, key);
    // Each message needs an open connection to the leader, in which it can wait.
    for (int i = 0; i < 10; i++) {
      assertRefused(store, http);
    }

    Fault withheld =
        NetworkFault.bothWays(network, LEADER, store.names(Role.FRONTEND), LinkConditions.CUT);
    Fault silent = new PauseFault(store, LEADER);
    withheld.inject();
    silent.inject();
    try {
      assertRefused(store, http);
      sales.release(all.id());
    } finally {
      silent.heal();
    }
    awaitLeader(store);
    double before = outdatedCalls(store, http);
    withheld.heal();

    Deadline arrival = Deadline.in(Duration.ofSeconds(10));
    await().until(() -> outdatedCalls(store, http) > before || arrival.passed());
    boolean late = outdatedCalls(store, http) > before;
    assertThat(client.orders(null, UNITS)).isEmpty();
    sales.release(sales.create(everything, key + "-again").id());
    return late;
  }

  private static void awaitLeader(ThrowawayStore store) {
    await().atMost(TIMEOUT).until(() -> store.awaitLeader(null, TIMEOUT).equals(LEADER));
  }

  private static void assertRefused(ThrowawayStore store, ApiHttpClient http)
      throws InterruptedException {
    String url = store.frontEnds().getFirst();
    assertThat(
            ParallelTasks.forEach(
                    WRITES,
                    write ->
                        http.post(url + write.path(), write.body().getBytes(UTF_8), null, TIMEOUT)
                            .status())
                .values())
        .containsOnly(409);
  }

  private static double outdatedCalls(ThrowawayStore store, ApiHttpClient http)
      throws IOException, InterruptedException {
    String url = store.config().observeUrl(store.config().node(LEADER)) + "/metrics";
    return new String(http.get(url, TIMEOUT).body(), UTF_8)
        .lines()
        .filter(line -> line.startsWith("toystore_calls_outdated_total"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElseThrow();
  }
}
