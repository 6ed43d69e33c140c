package toystore.tests.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Kills a follower and then the leader while clients buy (P1 to P4, P6). */
@Order(4)
class ReplicaKillTest {
  private static final int CLIENTS = 3;

  @Test
  @DisplayName("After kill -9 of a follower and of the leader, all databases have the same orders")
  void databasesAreEqualAfterKills() throws InterruptedException {
    try (TestStore store = TestStore.startWithSettings("", "Tux", "Fox");
        Buyers buyers = new Buyers(store, List.of("Tux", "Fox"), CLIENTS, Duration.ofMillis(300))) {
      buyers.awaitMore(CLIENTS, "before the kills");
      String follower = store.awaitLeader().equals("order-1") ? "order-2" : "order-1";
      buyers.buyWithout(store, follower);
      buyers.buyWithout(store, store.awaitLeader());
      Map<Long, String> acknowledged = buyers.finish();
      store.assertExact();
      store.down();

      DatabaseFiles.assertEachReplicaHas(store.data(), acknowledged);
    }
  }
}
