package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.Founding;

class OtherHistoryMonitorTest {
  private final List<MemberGroup> others = new ArrayList<>();
  private boolean hasLeader;
  private final OtherHistoryMonitor monitor =
      new OtherHistoryMonitor(() -> inGroup(1), () -> hasLeader, () -> others);

  private static MemberGroup inGroup(int id) {
    return new MemberGroup("order-" + id, "store", List.of(), Founding.UNKNOWN, new UUID(0, id));
  }

  private boolean isDoubtful() {
    monitor.check();
    return monitor.hasSeenOtherHistory();
  }

  @Test
  @DisplayName("A member that has seen another history doubts its own until it has a leader")
  void doubtsUntilItHasALeader() {
    others.add(inGroup(1));
    assertThat(isDoubtful()).as("an election").isFalse();
    others.add(inGroup(2));
    assertThat(isDoubtful()).isTrue();
    others.clear();
    assertThat(isDoubtful()).as("the others are silent again").isTrue();
    others.add(inGroup(2));
    hasLeader = true;
    assertThat(isDoubtful()).isFalse();
  }
}
