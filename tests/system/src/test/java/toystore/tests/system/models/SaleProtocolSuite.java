package toystore.tests.system.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.models.BreadthFirstSearch;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.simulation.ReplacingLoader;
import toystore.tests.support.suites.LongSuite;

/**
 * What the tests of all {@link SaleModel}s share. Each lists its faults in a method {@code faults}.
 */
abstract class SaleProtocolSuite {
  private final Class<? extends SaleModel<?>> model;

  SaleProtocolSuite(Class<? extends SaleModel<?>> model) {
    this.model = model;
  }

  /** Asserts that no state of a setup violates an invariant, and shows each to a visitor. */
  static <S extends SaleModel<S>> void assertHolds(Object setup, S start, Consumer<S> visitor) {
    var result = BreadthFirstSearch.explore(start, visitor);
    System.out.println(setup + ": " + result.states() + " states");
    assertThat(result.violation()).isNull();
  }

  static Arguments fault(String file, String right, String wrong, String violation) {
    return Arguments.of(PlantedFault.in(file, right, wrong), violation);
  }

  @ParameterizedTest
  @MethodSource("faults")
  @LongSuite.Models
  @DisplayName("The search finds each fault that is planted in the production rules")
  void findsAPlantedFault(PlantedFault fault, String violation, @TempDir Path directory)
      throws Exception {
    Method search =
        new ReplacingLoader(fault.classFiles(directory), List.of("toystore."), Map.of())
            .loadClass(model.getName())
            .getDeclaredMethod("search");
    search.setAccessible(true);

    assertThat((String) search.invoke(null)).contains(violation);
  }
}
