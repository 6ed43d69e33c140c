package toystore.tests.system.crashes;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import toystore.client.ToyStore;
import toystore.tests.system.Buyers;
import toystore.tests.system.DatabaseFiles;
import toystore.tests.system.TestStore;
import toystore.tests.system.UsedTickets;

/** Kills a follower and then the leader while clients buy (P1 to P4, P6, P14). */
@Order(4)
class ReplicaKillTest {
  private static final int CLIENTS = 3;

  @Test
  @DisplayName(
      "After kill -9 of a follower and of the leader, all databases have the same orders and tickets")
  void databasesAreEqualAfterKills() throws Exception {
    try (TestStore store = TestStore.startWithSettings("", "Tux", "Fox");
        ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1));
        Buyers buyers = new Buyers(store, List.of("Tux", "Fox"), CLIENTS, Duration.ofMillis(300))) {
      long order = store.buy("Tux", 2);
      UsedTickets tickets = UsedTickets.of(client.sales(), order);
      buyers.awaitMore(CLIENTS, "before the kills");
      String follower = store.awaitLeader().equals("order-1") ? "order-2" : "order-1";
      buyers.buyWithout(store, follower);
      buyers.buyWithout(store, store.awaitLeader());
      tickets.assertKept();
      Map<Long, String> acknowledged = new TreeMap<>(buyers.finish());
      acknowledged.put(order, order + " Tux 2");
      store.assertExact();
      store.down();

      DatabaseFiles.assertEachReplicaHas(store.data(), acknowledged);
    }
  }
}
