package toystore.db.raft.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.support.suites.LongSuite;

/**
 * Checks the rules for changes of the members with the model checker TLC. With {@code
 * -Dspec.large}, the group has four possible members instead of three.
 */
@Order(5)
@LongSuite.Models
class MemberChangesTest {
  private static final boolean LARGE = System.getProperty("spec.large") != null;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @TempDir Path directory;

  private static String model(String members, String initial, int maxTerm, int maxLog) {
    return """
    INIT Init
    NEXT Next
    SYMMETRY Symmetry
    CONSTANTS
      Member = {%s}
      Initial = {%s}
      MaxTerm = %d
      MaxLog = %d
    INVARIANTS LeaderCompleteness OneLeaderPerTerm
    """
        .formatted(members, initial, maxTerm, maxLog);
  }

  @Test
  @DisplayName("Changes of one member at a time lose no committed entry")
  void changesAreSafe() throws IOException, InterruptedException {
    String members = LARGE ? "m1, m2, m3, m4" : "m1, m2, m3";

    ModelChecker.Result result =
        new ModelChecker(directory, ModelChecker.Length.SHORT, LIMIT, 512)
            .check("MemberChanges", model(members, "m1, m2, m3", 2, 3));

    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(result.distinctStates()).isGreaterThan(LARGE ? 25_000 : 1_900);
  }

  @Test
  @EnabledIfSystemProperty(named = "spec.large", matches = ".*")
  @DisplayName("The rules are safe within the bounds in which a missing rule loses an entry")
  void changesOfThreeLeadersAreSafe() throws IOException, InterruptedException {
    ModelChecker.Result result =
        new ModelChecker(directory, ModelChecker.Length.LONG, Duration.ofHours(1), 4_000)
            .check("MemberChanges", model("m1, m2, m3, m4, m5", "m1, m2, m3, m4", 3, 2));

    assertThat(result.isComplete()).as(result.output()).isTrue();
  }

  @ParameterizedTest
  @DisplayName("TLC finds a lost entry or a second leader if a leader ignores one of the rules")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HasCommittedInTerm | (i)        | m1, m2, m3, m4, m5 | m1, m2, m3, m4 | 3 | 2
          HasCommittedList   | (i)        | m1, m2, m3         | m1, m2, m3     | 2 | 3
          DiffersByOne       | (old, new) | m1, m2, m3         | m1, m2, m3     | 2 | 2
          """)
  void ignoredRuleIsFound(
      String rule, String parameters, String members, String initial, int maxTerm, int maxLog)
      throws IOException, InterruptedException {
    ModelChecker checker = new ModelChecker(directory, ModelChecker.Length.SHORT, LIMIT, 512);
    checker.addModule(
        "Mistake",
        "---- MODULE Mistake ----\nEXTENDS MemberChanges\nIgnored"
            + parameters
            + " == TRUE\n====\n");

    ModelChecker.Result result =
        checker.check(
            "Mistake",
            model(members, initial, maxTerm, maxLog) + "CONSTANT " + rule + " <- Ignored\n");

    assertThat(result.violated())
        .as(result.output())
        .isIn("LeaderCompleteness", "OneLeaderPerTerm");
  }
}
