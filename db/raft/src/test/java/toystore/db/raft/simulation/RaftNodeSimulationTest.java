package toystore.db.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.simulation.Simulation;

/**
 * Runs {@link World}s. These system properties change what the test with random worlds does:
 *
 * <ul>
 *   <li>{@code simulation.steps}: the number of steps after which it ends. A step is a delivery, a
 *       timer, the completion of a sync, or a fault.
 *   <li>{@code simulation.seed}: the seed of the first world. The next world has the next seed.
 *   <li>{@code simulation.journal}: if true, a failure prints everything that happened in its world
 * </ul>
 *
 * <p>A long run: {@code mvn test -pl db/raft -am
 * -Dtest='RaftNodeSimulationTest#randomWorlds' -Dsurefire.failIfNoSpecifiedTests=false
 * -Dtest.limit.seconds=7200 -Dsimulation.steps=100000000}
 */
@Order(4)
@ResourceLock(Simulation.LOCK)
@DisplayName("Unchanged members on simulated threads, clocks, networks and disks")
class RaftNodeSimulationTest {
  private static final String RAFT = "toystore.db.raft.";

  /** Each planted fault is found in a much earlier world. */
  private static final int MAX_WORLDS = 100;

  @Test
  @DisplayName("Random worlds with faults have linearizable logs, and recover")
  void randomWorlds() {
    // Each build runs the same worlds, so that only a change of the code can make this test fail.
    long seed = Long.getLong("simulation.seed", 1);
    new Worlds(World.class, Map.of()).run(seed, Long.getLong("simulation.steps", 500_000));
  }

  @Test
  @DisplayName("The same seed repeats the same run to the letter")
  void sameSeedSameRun() {
    Worlds first = new Worlds(World.class, Map.of());
    Worlds second = new Worlds(World.class, Map.of());
    for (long seed = 1; seed <= 2; seed++) {
      assertThat(first.run(seed).hash()).as("seed %d", seed).isEqualTo(second.run(seed).hash());
    }
  }

  @Test
  @DisplayName("A leader does not halt because the disks of its followers hang")
  void leaderWaitsForFollowersWithHungDisks() {
    Worlds worlds = new Worlds(HungFollowersWorld.class, Map.of());
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(worlds.run(seed).totals()).containsEntry("halt", 2L);
    }
  }

  @ParameterizedTest(name = "{1}.{2}")
  @CsvSource({
    "log.PlantedLogFaults, log.SegmentFile, sync",
    "log.PlantedLogFaults, log.Segment, recover",
    "log.PlantedLogFaults, log.VoteFile, write",
    "core.PlantedCoreFaults, core.ReadRounds, start",
  })
  @DisplayName("A planted fault is found")
  void plantedFaultIsFound(String wrongClass, String rightClass, String method) {
    Worlds worlds =
        new Worlds(World.class, Map.of(RAFT + rightClass + "." + method, RAFT + wrongClass));
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= MAX_WORLDS; seed++) {
                worlds.runNext(seed);
              }
            })
        .isInstanceOf(AssertionError.class)
        // Not a planted method that cannot be called.
        .hasMessageContaining("java.lang.AssertionError")
        .satisfies(e -> System.out.println(e.getMessage() + " (before: " + worlds + ")"));
  }
}
