package toystore.node.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.simulation.Simulation;
import toystore.tests.support.simulation.SimulationLoader;

/**
 * Runs {@link BatcherWorld}s with simulated threads, which switch at locks, at accesses to fields
 * and at calls of concurrent classes.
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

  private static SimulationLoader loader(ClassLoader classFiles) {
    return new SimulationLoader(
        classFiles, List.of("toystore.node.rpc.", "toystore.node.failure."), Map.of(), true);
  }
}
