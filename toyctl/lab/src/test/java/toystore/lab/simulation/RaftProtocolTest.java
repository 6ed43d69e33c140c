package toystore.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.raft.core.Raft;
import toystore.tests.support.suites.LongSuite;

/**
 * Runs {@link Raft} in random simulations with network faults and crashes. The system property
 * {@code seed} sets their seed.
 */
@Timeout(120)
class RaftProtocolTest {
  private static final int FEW_SIMULATIONS = 100;
  private static final int SIMULATIONS = 3_000;
  private static final int STEPS = 400;

  /** Every twentieth simulation has this many steps, which allow several changes of leader. */
  private static final int MANY_STEPS = 4_000;

  private final long seed = Long.getLong("seed", System.nanoTime());

  // Published bugs that this test would find:
  // - The vote of a restarted member does not count, because its term is too old.
  //   https://github.com/canonical/raft/issues/279
  // - A member that learns of a higher term removes entries that it has acknowledged.
  //   https://github.com/microsoft/CCF/issues/5674
  // - After a heartbeat, a follower commits entries that differ from the leader's entries.
  //   https://github.com/atomix/copycat/issues/265
  // - A follower marks old entries as committed, which the leader never had.
  //   https://github.com/scylladb/scylladb/issues/9965
  // - A former leader adopts the commit index before its log agrees with the new leader's log.
  //   https://github.com/rabbitmq/ra/pull/508
  // - A follower deletes committed entries, because it no longer has the entry before a request.
  //   https://github.com/databendlabs/openraft/issues/511
  // - On a conflict, a follower removes all entries after its commit index, including acknowledged
  //   ones.
  //   https://github.com/vesoft-inc/nebula/pull/2483
  // - A candidate does not follow the leader that was elected in the same term.
  //   https://github.com/adjoint-io/raft/pull/121
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  @DisplayName("No committed entry is lost or changed, and all members agree once the faults end")
  void committedEntriesSurviveAndMembersAgree(int size) {
    simulate(size, FEW_SIMULATIONS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  @Tag("slow")
  @DisplayName("Committed entries also survive thousands of simulations")
  void committedEntriesSurviveManySimulations(int size) {
    simulate(size, SIMULATIONS);
  }

  private void simulate(int size, int simulations) {
    System.out.println("seed " + seed);
    long committed = 0;
    for (int i = 0; i < simulations; i++) {
      RaftSimulation simulation = new RaftSimulation(seed + i, size, RaftSimulation.Mistake.NONE);
      try {
        simulation.run(steps(i));
        simulation.recover();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("in the simulation with seed " + (seed + i), e);
      }
      committed += simulation.committedCount();
    }
    assertThat(committed).as("committed entries").isGreaterThan(simulations);
  }

  private static int steps(int simulation) {
    return simulation % 20 == 19 ? MANY_STEPS : STEPS;
  }

  /** The seeds are fixed, so that only a change of the code can make this test miss a mistake. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @LongSuite.Models
  @DisplayName("The simulation detects planted mistakes")
  void simulationDetectsPlantedMistakes(RaftSimulation.Mistake mistake) {
    // Few simulations reveal these two mistakes, so the search begins at one that does.
    int first =
        switch (mistake) {
          case COUNTS_EARLIER_REQUESTS -> 3_707;
          case TRUSTS_ONE_FOLLOWER -> 560;
          default -> 0;
        };
    for (int i = first; i < 20 * SIMULATIONS; i++) {
      int size = mistake == RaftSimulation.Mistake.TRUSTS_ONE_FOLLOWER ? 5 : 3;
      RaftSimulation simulation = new RaftSimulation(i, size, mistake);
      try {
        // Some mistakes show only after many steps.
        simulation.run(MANY_STEPS);
      } catch (AssertionError | RuntimeException e) {
        System.out.println(mistake + " with seed " + i + ": " + e.getMessage());
        return;
      }
    }
    fail("no simulation detected the mistake");
  }
}
