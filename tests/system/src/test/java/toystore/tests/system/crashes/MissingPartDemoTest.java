package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.lab.faults.LoopDisk;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.ToyctlProcess;

/** Runs {@code toyctl demo broken}. */
@LongSuite.Faults
class MissingPartDemoTest {
  private static ToyctlProcess.Outcome runWithout(String part) {
    return new ToyctlProcess("-o", "json").run("demo", "broken", "--without", part).succeeded();
  }

  /** {@code DocumentedCommandsTest} runs one of these commands in CI, from the lessons. */
  @ParameterizedTest
  @CsvSource({
    "quorum, order \\d+ is lost",
    "duplicate-check, the same key was answered with order \\d+ and with order \\d+",
    "lease, stale read of .*"
  })
  @DisplayName("Without one of its parts, the store breaks a promise, and the checks report it")
  void reportsBrokenPromise(String part, String evidence) {
    ToyctlProcess.Outcome outcome = runWithout(part);

    assertBroken(outcome, evidence);
    assertThat(outcome.err()).contains("this store has no " + part.replace('-', ' '));
  }

  @Test
  @DisplayName("Without fsync, the store loses acknowledged orders when its replicas lose power")
  void reportsOrdersThatWereNotSynced(@TempDir Path temp) throws Exception {
    assumeThat(LoopDisk.isSupported(temp)).as("needs root and loop devices").isTrue();

    assertBroken(runWithout("fsync"), "order \\d+ is lost");
  }

  private static void assertBroken(ToyctlProcess.Outcome outcome, String evidence) {
    JsonNode report = outcome.json();
    assertThat(report.path("as_expected").booleanValue()).isTrue();
    assertThat(report.path("evidence"))
        .isNotEmpty()
        .allSatisfy(finding -> assertThat(finding.stringValue(null)).matches(evidence));
  }

  /** {@link FaultMatrixTest} injects the same faults, and others, in CI. */
  @Test
  @DisplayName("A complete store keeps all promises under the same faults")
  void completeStoreKeepsAllPromises() {
    JsonNode report = runWithout("nothing").json();

    assertThat(report.path("as_expected").booleanValue()).isTrue();
    assertThat(report.path("proof").path("findings")).isEmpty();
    assertThat(report.path("proof").path("ledger").path("acknowledged").longValue()).isPositive();
  }
}
