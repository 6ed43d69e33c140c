package toystore.tests.support.skips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SkipSummaryTest {
  @TempDir private Path home = Path.of("");

  /** Maven does not run static nested classes by itself. */
  static class Methods {
    @Test
    @DisplayName("Is not skipped")
    void passes() {}

    @Test
    @EnabledIfSystemProperty(named = "no.such.property", matches = ".*")
    @DisplayName("Is skipped by a condition")
    void searches() {}

    @Test
    @DisplayName("Is skipped by an assumption of AssertJ")
    void mounts() {
      assumeThat(List.of()).as("needs root").isNotEmpty();
    }
  }

  static class WholeClass {
    @BeforeAll
    static void launch() {
      assumeTrue(false, "needs Chromium");
    }

    @Test
    @DisplayName("Is skipped with its class")
    void opens() {}
  }

  @BeforeEach
  void runTheExamples() throws IOException {
    Files.createDirectories(home.resolve("db/raft/target"));
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(Methods.class), selectClass(WholeClass.class))
                .build(),
            new SkipRecorder(home.resolve("db/raft")));
  }

  @Test
  @DisplayName("The summary names each skipped test with its reason, and the excluded tags")
  void namesTestsAndTags() throws IOException {
    assertThat(SkipSummary.describe(home, Instant.EPOCH, "slow,long"))
        .containsExactly(
            "Skipped tests, by reason:",
            "  System property [no.such.property] does not exist",
            "    Methods.searches",
            "  needs Chromium",
            "    WholeClass",
            "  needs root",
            "    Methods.mounts",
            "The slow tests did not run: mvn verify -Pslow",
            "The long tests did not run: .ci/run long SUITE");
  }

  @Test
  @DisplayName("The summary ignores what an earlier build has skipped")
  void ignoresEarlierBuilds() throws IOException {
    assertThat(SkipSummary.describe(home, Instant.MAX, "")).containsExactly("No test was skipped.");
  }
}
