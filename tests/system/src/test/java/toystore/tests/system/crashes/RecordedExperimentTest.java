package toystore.tests.system.crashes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/**
 * Runs {@code toyctl demo recorded}, which repeats a recorded experiment with the reference system,
 * with the same purchases and crashes, and its 19 test cases. In CI, {@link FiveTerminalsTest}
 * repeats the experiment, and {@code RecordedCasesTest} the cases.
 */
@LongSuite.Manual
public class RecordedExperimentTest {
  /** {@code DocumentedCommandsTest} does not run this command a second time. */
  public static final List<String> COMMAND = List.of("demo", "recorded");

  @TempDir Path temp;

  @Test
  @DisplayName("The repeated experiment gives the recorded order numbers, logs and quantities")
  void recordedExperimentGivesTheRecordedResult() throws IOException {
    repeatOn("builtin");
  }

  @Test
  @DisplayName("With Apache Ratis, the repeated experiment gives the recorded result too")
  void ratisGivesTheRecordedResult() throws IOException {
    repeatOn("ratis");
  }

  private void repeatOn(String engine) throws IOException {
    Path settings =
        Files.writeString(temp.resolve("settings.yaml"), TestStore.engineSetting(engine), UTF_8);

    ToyctlProcess.Outcome outcome =
        new ToyctlProcess("--config", settings.toString(), "-o", "json")
            .run(COMMAND.toArray(String[]::new))
            .succeeded();

    JsonNode report = outcome.json();
    assertThat(report.get("findings")).isEmpty();
    assertThat(report.get("cases"))
        .hasSize(19)
        .noneMatch(recordedCase -> recordedCase.hasNonNull("problem"));
    JsonNode recorded = report.get("recorded");
    assertThat(recorded).hasSize(20);
    assertThat(report.get("logs").propertyStream().map(log -> log.getKey()))
        .containsExactlyInAnyOrder("order-1", "order-2", "order-3");
    assertThat(report.get("logs")).containsOnly(recorded);
    assertThat(outcome.err())
        .contains(
            "\"order 0: 10 Tux\"",
            "\"order 19: 1 Barbie\"",
            "\"killed order-2: ",
            "\"order-3 leads again\"");
  }
}
