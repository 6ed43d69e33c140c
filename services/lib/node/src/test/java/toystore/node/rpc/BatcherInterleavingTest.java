package toystore.node.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static toystore.tests.support.simulation.ReplacingLoader.UNCHANGED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.simulation.Simulation;
import toystore.tests.support.simulation.SimulationLoader;
import toystore.tests.support.suites.LongSuite;

/**
 * Runs {@link BatcherWorld}s and the {@link BatcherScenario} with simulated threads, which switch
 * at locks, at accesses to fields and at calls of concurrent classes.
 *
 * <p>The system property {@code interleavings.worlds} sets the number of worlds.
 */
@ResourceLock(Simulation.LOCK)
@DisplayName("A batcher in many interleavings of its threads")
@Tag("slow")
class BatcherInterleavingTest {
  private static final int MAX_WORLDS = 1000;

  @Test
  @DisplayName("Each item is sent once, in time, and gets its own answer")
  void itemsAreSentOnceAndInTime() {
    SimulationLoader loader = loader(UNCHANGED);
    int worlds = Integer.getInteger("interleavings.worlds", 500);
    long start = System.nanoTime();
    for (long seed = 1; seed <= worlds; seed++) {
      loader.run(BatcherWorld.class, seed);
    }
    System.out.printf("%d worlds in %d ms%n", worlds, (System.nanoTime() - start) / 1_000_000);
  }

  static List<PlantedFault> faults() {
    return List.of(
        // A lane that waits is not woken.
        PlantedFault.in("node/rpc/Batcher.java", "changed.signal();", ""),
        // A thread sends its items itself, although all lanes are busy.
        PlantedFault.in(
            "node/rpc/BatchQueue.java", " && hasFreeLane() && items <= limit.items()", ""));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @DisplayName("A planted fault is found")
  void plantedFaultIsFound(PlantedFault fault, @TempDir Path directory) throws IOException {
    SimulationLoader loader = loader(fault.classFiles(directory));
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= MAX_WORLDS; seed++) {
                loader.run(BatcherWorld.class, seed);
              }
            })
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("java.lang.AssertionError: ")
        .satisfies(e -> System.out.println(e.getMessage()));
  }

  @Test
  @LongSuite.Models
  @DisplayName("Threads that submit, send and close have no race, lost wake-up or deadlock")
  void scenarioHasNoRace() {
    searchScenario(UNCHANGED);
  }

  static List<Arguments> races() {
    String now = "long now = System.nanoTime();";
    return List.of(
        // A thread that has sent its own batch does not wake a lane for the items that have
        // arrived.
        arguments("try {\n      wakeLane();", "try {", "an actor still waits"),
        // A thread checks whether the batcher is closed before it takes the lock.
        arguments(now, now + " boolean closed = this.closed;", "an actor still waits"),
        // The close wakes only one of the idle lanes.
        arguments("changed.signalAll();", "changed.signal();", "all threads wait for each other"));
  }

  @ParameterizedTest
  @MethodSource("races")
  @LongSuite.Models
  @DisplayName("The same search finds each planted race")
  void plantedRaceIsFound(String right, String wrong, String finding, @TempDir Path directory)
      throws IOException {
    ClassLoader classFiles =
        PlantedFault.in("node/rpc/Batcher.java", right, wrong).classFiles(directory);

    assertThatThrownBy(() -> searchScenario(classFiles))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(finding)
        .satisfies(e -> System.out.println(e.getMessage()));
  }

  private static void searchScenario(ClassLoader classFiles) {
    SimulationLoader loader = loader(classFiles);
    for (long seed = 1; seed <= Integer.getInteger("interleavings.worlds", 10_000); seed++) {
      loader.run(BatcherScenario.class, seed);
    }
  }

  private static SimulationLoader loader(ClassLoader classFiles) {
    return new SimulationLoader(
        classFiles, List.of("toystore.node.rpc.", "toystore.node.failure."), Map.of(), true);
  }
}
