package toystore.db.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.tests.simulation.Simulation;
import toystore.tests.simulation.SimulationLoader;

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
class InterleavingTest {
  private static final String RAFT = "toystore.db.raft.";
  private static final List<String> PACKAGES =
      List.of("toystore.db.", "toystore.tests.conformance.");

  /** The planted fault is found in a much earlier world. */
  private static final int MAX_WORLDS = 200;

  @Test
  @DisplayName("Each command and each read ends promptly")
  void operationsEndPromptly() {
    SimulationLoader loader = loader(Map.of());
    int worlds = Integer.getInteger("interleavings.worlds", 20);
    long start = System.nanoTime();
    for (long seed = 1; seed <= worlds; seed++) {
      run(loader, seed);
    }
    System.out.printf("%d worlds in %d ms%n", worlds, (System.nanoTime() - start) / 1_000_000);
  }

  @Test
  @DisplayName("Both followers get all entries at once, and a stopped one delays no commit")
  void followersGetEntriesAtOnce() {
    SimulationLoader loader = loader(Map.of());
    for (long seed = 1; seed <= Integer.getInteger("interleavings.worlds", 20); seed++) {
      run(loader, SharedHostWorld.class, seed);
    }
  }

  @Test
  @DisplayName("New entries do not make the leader connect to a dead follower more often")
  void entriesCauseNoAttemptsToConnect() {
    // A switch at an access also wakes the thread, which would then connect early.
    SimulationLoader loader = new SimulationLoader(PACKAGES, Map.of(), false);
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(run(loader, SharedHostWorld.class, seed).totals())
          .containsKey(SharedHostWorld.PAUSE_KEPT);
    }
  }

  @Test
  @DisplayName("A group has a leader soon after its late members have started")
  void lateMembersElectALeaderSoon() {
    run(loader(Map.of()), LateMembersWorld.class, 1);
  }

  @Test
  @DisplayName("A planted race is found")
  void plantedRaceIsFound() {
    SimulationLoader loader =
        loader(Map.of(RAFT + "Applier.completeWaits", RAFT + "PlantedNodeFaults"));
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= MAX_WORLDS; seed++) {
                run(loader, seed);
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
    run(loader(Map.of()), InitializationWorld.class, 1);
  }

  private static SimulationLoader loader(Map<String, String> planted) {
    return new SimulationLoader(PACKAGES, planted, true);
  }

  private static void run(SimulationLoader loader, long seed) {
    run(loader, PromptWorld.class, seed);
  }

  @SuppressWarnings("unchecked")
  private static Simulation run(SimulationLoader loader, Class<?> type, long seed) {
    try {
      LongFunction<Simulation> world =
          (LongFunction<Simulation>)
              loader.loadClass(type.getName()).getConstructor().newInstance();
      return world.apply(seed);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    } catch (AssertionError e) {
      throw new AssertionError("world " + seed + ": " + e.getMessage(), e);
    }
  }
}
