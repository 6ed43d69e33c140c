package toystore.db.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.tests.support.simulation.ReplacingLoader.UNCHANGED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.db.raft.replication.ReplicationScenario;
import toystore.tests.support.simulation.RaceScenario;
import toystore.tests.support.simulation.Simulation;
import toystore.tests.support.simulation.SimulationLoader;
import toystore.tests.support.suites.LongSuite;

/**
 * Samples the interleavings of each {@link RaceScenario}, with the seeds from 1 on. The system
 * property {@code interleavings.worlds} sets their number.
 *
 * <p>Each operation must end before any timer is due, so a lost wake-up is a finding. The scenarios
 * have no crash, install, member change or full socket buffer.
 */
@ResourceLock(Simulation.LOCK)
@LongSuite.Models
class RaceSearchTest {
  /** The scenarios, each with its usual number of interleavings. */
  enum Search {
    APPLIER(ApplierScenario.class, 10_000),
    REPLICATION(ReplicationScenario.class, 10_000),
    RAFT_NODE(RaftNodeScenario.class, 2_000);

    private final Class<? extends RaceScenario> scenario;
    private final int interleavings;

    Search(Class<? extends RaceScenario> scenario, int interleavings) {
      this.scenario = scenario;
      this.interleavings = Integer.getInteger("interleavings.worlds", interleavings);
    }

    private void run(ClassLoader classFiles) {
      var loader = new SimulationLoader(classFiles, List.of("toystore.db."), Map.of(), true);
      for (long seed = 1; seed <= interleavings; seed++) {
        loader.run(scenario, seed);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The unchanged classes have no race, no lost wake-up and no deadlock")
  void unchangedClassesHaveNoRace(Search search) {
    search.run(UNCHANGED);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The same search finds each planted race")
  void plantedRaceIsFound(PlantedRace race, @TempDir Path directory) throws IOException {
    ClassLoader classFiles = race.fault.classFiles(directory);

    assertThatThrownBy(() -> race.search.run(classFiles))
        .isInstanceOf(AssertionError.class)
        .hasMessageFindingMatch(race.finding)
        .satisfies(e -> System.out.println(race + ": " + e.getMessage()));
  }
}
