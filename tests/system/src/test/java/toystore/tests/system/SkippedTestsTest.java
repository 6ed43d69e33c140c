package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static final String REPORT =
      """
      <testsuite>
        <testcase name="passes" classname="a.ATest"/>
        <testcase name="searches(int)[1]" classname="a.ATest">
          <skipped message="System property [raft.search] does not exist"/>
        </testcase>
        <testcase name="mounts" classname="a.ATest">
          <skipped><![CDATA[org.opentest4j.TestAbortedException: assumption was not met due to: \
      [needs root]
      Expecting actual not to be empty]]></skipped>
        </testcase>
        <testcase name="" classname="a.PageTest">
          <skipped><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no Chromium
        at a.PageTest.launch]]></skipped>
        </testcase>
      </testsuite>
      """;

  @TempDir private Path home = Path.of("");

  private void writeReport(Instant time) throws IOException {
    Path reports = Files.createDirectories(home.resolve("db/raft/target/surefire-reports"));
    Files.setLastModifiedTime(
        Files.writeString(reports.resolve("TEST-a.ATest.xml"), REPORT), FileTime.from(time));
  }

  @Test
  @DisplayName("The summary names each skipped test with its reason, and the excluded tags")
  void namesTestsAndTags() throws IOException {
    writeReport(START.plusSeconds(1));

    assertThat(SkippedTests.describe(home, START, "slow,long"))
        .containsExactly(
            "Skipped tests, by reason:",
            "  System property [raft.search] does not exist",
            "    ATest.searches",
            "  needs root",
            "    ATest.mounts",
            "  no Chromium",
            "    PageTest",
            "The slow tests did not run. To run them: mvn verify -Pslow",
            "The long tests did not run. To run them: mvn verify -Plong");
  }

  @Test
  @DisplayName("The summary ignores the reports of an earlier build")
  void ignoresEarlierReports() throws IOException {
    writeReport(START.minusSeconds(1));

    assertThat(SkippedTests.describe(home, START, "")).containsExactly("No test was skipped.");
  }
}
