package toystore.toyctl.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.message.ReplicaHistory;

class MixedHistoriesTest {
  private static final ReplicaHistory.Start EARLY = new ReplicaHistory.Start("a".repeat(32), 5, 3);
  private static final ReplicaHistory.Start LATE = new ReplicaHistory.Start("b".repeat(32), 8, 3);

  private static List<String> among(ReplicaHistory one, ReplicaHistory other) {
    return MixedHistories.among(Map.of("order-1", one, "order-2", other));
  }

  @Test
  @DisplayName("Replicas of different moments are named, and so is one that has missed the restore")
  void mixed() {
    var restored = new ReplicaHistory(5, 4, List.of(EARLY));
    assertThat(among(restored, new ReplicaHistory(8, 4, List.of(LATE))))
        .singleElement()
        .asString()
        .contains(
            "order-1 has the history aaaaaaaa, restored with 5 orders",
            "order-2 has the history bbbbbbbb");
    assertThat(among(restored, new ReplicaHistory(6, 3, List.of())))
        .singleElement()
        .asString()
        .contains("order-2 was never restored");
  }

  @Test
  @DisplayName("A replica that is only behind is not named, even if it lacks the restore so far")
  void behind() {
    var ahead = new ReplicaHistory(20, 9, List.of(EARLY));
    assertThat(among(ahead, new ReplicaHistory(5, 4, List.of(EARLY)))).isEmpty();
    assertThat(among(ahead, new ReplicaHistory(5, 3, List.of()))).isEmpty();
    assertThat(among(ahead, new ReplicaHistory(0, 0, List.of()))).isEmpty();
  }
}
