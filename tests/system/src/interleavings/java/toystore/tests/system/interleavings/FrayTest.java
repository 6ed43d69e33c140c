package toystore.tests.system.interleavings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.tests.support.suites.LongSuite;

/**
 * Lets Fray search the interleavings of each {@link RaceScenario}. The system property {@code
 * fray.seed} chooses other interleavings, and {@code fray.factor} multiplies their number.
 *
 * <p>Each operation must end before any timer is due, so a lost wake-up is a finding. The search
 * needs Linux on x86-64, and the profile {@code interleavings}. One scenario does not repeat
 * exactly.
 *
 * <p>Fray samples interleavings, and does not switch at plain fields. The scenarios have no crash,
 * install, member change or full socket buffer.
 */
@EnabledOnOs(
    value = OS.LINUX,
    architectures = "amd64",
    disabledReason = "the build contains the native agent of Fray only for Linux on x86-64")
@LongSuite.Models
class FrayTest {
  private static final long SEED = Long.getLong("fray.seed", 1);
  private static final int FACTOR = Integer.getInteger("fray.factor", 1);

  private static FrayJdk jdk;

  @BeforeAll
  static void createTheJdk(@TempDir Path directory) throws IOException, InterruptedException {
    jdk = FrayJdk.create(directory, 600L * FACTOR);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("Fray finds no race, no lost wake-up and no deadlock in the unchanged classes")
  void unchangedClassesHaveNoRace(Search search, @TempDir Path empty)
      throws IOException, InterruptedException {
    FrayJdk.Outcome outcome = run(search.name(), search, empty);

    assertThat(outcome.exitCode()).as("seed %d: %s", SEED, outcome.output()).isZero();
    assertThat(outcome.output())
        .contains("interleavings without a finding")
        .doesNotContain("Failed to instrument");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The same search finds each planted race")
  void plantedRaceIsFound(PlantedRace race, @TempDir Path classes)
      throws IOException, InterruptedException {
    race.plant(classes);

    FrayJdk.Outcome outcome = run(race.name(), race.search, classes);

    assertThat(outcome.output()).contains("Error found at iter").containsPattern(race.finding);
  }

  private static FrayJdk.Outcome run(String title, Search search, Path changedClasses)
      throws IOException, InterruptedException {
    FrayJdk.Outcome outcome =
        jdk.search(search.scenario.getName(), FACTOR * search.interleavings, SEED, changedClasses);
    System.out.printf("=== %s, seed %d%n%s%n", title, SEED, outcome.output());
    return outcome;
  }
}
