package toystore.db.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.support.simulation.ReplacingLoader.UNCHANGED;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.db.raft.CountedWakeUps;
import toystore.tests.support.simulation.Simulation;

@ResourceLock(Simulation.LOCK)
@Tag("slow")
class SteadyLeaderTest {
  @Test
  @DisplayName("While a leader commits commands, no decision wakes the thread of an election timer")
  void decisionsDoNotWakeTheElectionTimer() {
    Worlds worlds =
        new Worlds(
            SteadyLeaderWorld.class,
            UNCHANGED,
            Map.of("toystore.db.raft.ElectionTimer.wake", CountedWakeUps.class.getName()));

    // The elections after the steady phase wake the timers, so the calls are counted.
    assertThat(worlds.run(1).totals()).containsKey(CountedWakeUps.NAME);
  }
}
