package toystore.db.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.tests.support.simulation.ReplacingLoader.UNCHANGED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.simulation.Simulation;
import toystore.tests.support.simulation.SimulationLoader;

/**
 * Runs {@link PromptWorld}s in which threads also switch at accesses to fields, and at calls of
 * atomic and concurrent classes. This finds races between threads that hold no common lock, for
 * example in the {@code Applier} and in the connections to followers.
 *
 * <p>The system property {@code interleavings.worlds} sets the number of worlds.
 */
@Order(1)
@ResourceLock(Simulation.LOCK)
@DisplayName("Unchanged members whose threads switch at each access to shared data")
@Tag("slow")
class InterleavingTest {
  private static final List<String> PACKAGES =
      List.of("toystore.db.", "toystore.tests.support.conformance.");

  /** The planted fault is found in a much earlier world. */
  private static final int MAX_WORLDS = 200;

  @Test
  @DisplayName("Each command and each read ends promptly")
  void operationsEndPromptly() {
    SimulationLoader loader = loader(UNCHANGED);
    int worlds = Integer.getInteger("interleavings.worlds", 20);
    long start = System.nanoTime();
    for (long seed = 1; seed <= worlds; seed++) {
      loader.run(PromptWorld.class, seed);
    }
    System.out.printf("%d worlds in %d ms%n", worlds, (System.nanoTime() - start) / 1_000_000);
  }

  @Test
  @DisplayName("Both followers get all entries at once, and a stopped one delays no commit")
  void followersGetEntriesAtOnce() {
    SimulationLoader loader = loader(UNCHANGED);
    for (long seed = 1; seed <= Integer.getInteger("interleavings.worlds", 20); seed++) {
      loader.run(SharedHostWorld.class, seed);
    }
  }

  @Test
  @DisplayName("New entries do not make the leader connect to a dead follower more often")
  void entriesCauseNoAttemptsToConnect() {
    SimulationLoader loader = loader(UNCHANGED);
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(loader.run(SharedHostWorld.class, seed).totals())
          .containsKey(SharedHostWorld.PAUSE_KEPT);
    }
  }

  @Test
  @DisplayName("A group has a leader soon after its late members have started")
  void lateMembersElectALeaderSoon() {
    loader(UNCHANGED).run(LateMembersWorld.class, 1);
  }

  @Test
  @DisplayName("A planted race is found")
  void plantedRaceIsFound(@TempDir Path directory) throws IOException {
    // A read waits for an entry, and does not notice that another thread has just applied it.
    PlantedFault fault =
        PlantedFault.in(
            "db/raft/Applier.java", "void completeWaits() {", "void completeWaits() { if (false)");
    SimulationLoader loader = loader(fault.classFiles(directory));
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= MAX_WORLDS; seed++) {
                loader.run(PromptWorld.class, seed);
              }
            })
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("an operation has not ended")
        .satisfies(e -> System.out.println(e.getMessage()));
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @DisplayName("A simulated thread can initialize a class, and does not stop meanwhile")
  void threadInitializesAClass() {
    loader(UNCHANGED).run(InitializationWorld.class, 1);
  }

  private static SimulationLoader loader(ClassLoader classFiles) {
    return new SimulationLoader(classFiles, PACKAGES, Map.of(), true);
  }
}
