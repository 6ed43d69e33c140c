package toystore.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.db.raft.core.Raft;

/**
 * Runs {@link Raft} in random simulations in which leaders add and remove members. The system
 * properties {@code members.simulations} and {@code seed} set their number and their seed.
 */
@Timeout(120)
class MembershipProtocolTest {
  private static final int SIMULATIONS = Integer.getInteger("members.simulations", 300);
  private static final int FEW_SIMULATIONS = 30;
  private static final int STEPS = 1_000;

  private final long seed = Long.getLong("seed", System.nanoTime());

  // Published bugs that this test would find:
  // - A change of the members during a partition loses commands.
  //   https://github.com/RedisLabs/redisraft/issues/17
  // - A member crashes when it undoes a change of the members.
  //   https://github.com/canonical/raft/issues/323
  // - A member that was added but never started leads to two leaders in one term.
  //   https://github.com/tikv/tikv/issues/9579
  @ParameterizedTest(name = "{0} members, {1} that can be added")
  @CsvSource({"1, 3", "2, 2", "3, 2", "4, 1"})
  @DisplayName("No committed entry is lost while members are added and removed")
  void committedEntriesSurviveChanges(int size, int spare) {
    simulate(size, spare, FEW_SIMULATIONS);
  }

  @ParameterizedTest(name = "{0} members, {1} that can be added")
  @CsvSource({"1, 3", "2, 2", "3, 2", "4, 1"})
  @Tag("slow")
  @DisplayName("Committed entries also survive the changes of hundreds of simulations")
  void committedEntriesSurviveManyChanges(int size, int spare) {
    simulate(size, spare, SIMULATIONS);
  }

  private void simulate(int size, int spare, int simulations) {
    System.out.println("seed " + seed);
    long proposed = 0;
    for (int i = 0; i < simulations; i++) {
      RaftSimulation simulation =
          new RaftSimulation(seed + i, size, spare, SimulatedChanges.Mistake.NONE);
      try {
        simulation.run(STEPS);
        simulation.recover();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("in the simulation with seed " + (seed + i), e);
      }
      proposed += simulation.changeCount();
    }
    System.out.println(proposed + " changes");
    assertThat(proposed).as("changes of the members").isGreaterThan(simulations / 2);
  }

  /** The seeds are fixed, so that only a change of the code can make this test miss a mistake. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("slow")
  @DisplayName("The simulation detects mistakes in changes of the members")
  void simulationDetectsPlantedMistakes(SimulatedChanges.Mistake mistake) {
    for (int i = 0; i < 100 * SIMULATIONS; i++) {
      RaftSimulation simulation = new RaftSimulation(i, 4, 1, mistake);
      try {
        simulation.run(STEPS);
      } catch (AssertionError | RuntimeException e) {
        System.out.println(mistake + " after " + i + " simulations: " + e.getMessage());
        return;
      }
    }
    fail("no simulation detected the mistake");
  }
}
