package toystore.tests.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.hosts.OperatorPlan.On;
import toystore.tests.system.hosts.OperatorPlan.Restore;
import toystore.tests.system.hosts.OperatorPlan.Step;

/**
 * An operator stops, restores, recovers, replaces and heals three hosts while clients buy, and runs
 * what {@code status} advises. After each step, the store must sell if a majority of one history
 * runs, pass {@code verify} if all hosts run, and have each acknowledged order whose loss it has
 * not told. {@code -Dseed} plays another plan.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Isolated("nine nodes need both cores")
class OperatorTest {
  /** Together they also have moments and copies from before a recovery or a replacement. */
  private static final List<Long> SEEDS = List.of(525L, 678L, 887L, 1923L, 2511L, 2606L);

  @TempDir private Path temp = Path.of("");

  static List<Long> seeds() {
    Long seed = Long.getLong("seed");
    return seed == null ? SEEDS : List.of(seed);
  }

  private void play(OperatorPlan plan, String engine) throws IOException, InterruptedException {
    try (Operator operator = new Operator(plan, engine, temp)) {
      operator.play();
    }
  }

  @Test
  @DisplayName("The fixed seeds have each kind of step at least twice")
  void seedsHaveEachKind() {
    List<Step> steps =
        SEEDS.stream().flatMap(s -> OperatorPlan.ofSeed(s).steps().stream()).toList();
    for (Class<?> kind : Step.class.getPermittedSubclasses()) {
      assertThat(steps).filteredOn(kind::isInstance).as("%s", kind).hasSizeGreaterThan(1);
    }
  }

  @Test
  @LongSuite.Hosts
  @DisplayName("A host that missed the second restore to one point joins, and no order is lost")
  void missedRestore() throws IOException, InterruptedException {
    List<Integer> all = List.of(1, 2, 3);
    List<Integer> two = List.of(1, 2);
    play(
        OperatorPlan.of(new Restore(0, all, all, false), new Restore(0, two, two, true), new On(3)),
        "builtin");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @LongSuite.Hosts
  @DisplayName("With Apache Ratis, eight random steps lose no order without a word")
  void ratis(long seed) throws IOException, InterruptedException {
    System.out.println("seed " + seed);
    play(OperatorPlan.ofSeed(seed), "ratis");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @LongSuite.Hosts
  @DisplayName("With the built-in engine, eight random steps lose no order without a word")
  void builtin(long seed) throws IOException, InterruptedException {
    System.out.println("seed " + seed);
    play(OperatorPlan.ofSeed(seed), "builtin");
  }
}
