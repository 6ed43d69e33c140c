package toystore.toyctl.cluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneCheckTest {
  /** All zone data agree about the year after this moment. */
  private static final Instant PAST = Instant.parse("2020-01-09T12:00:00Z");

  @TempDir private Path data = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "America/New_York, America/New_York, OK, agree",
    "Australia/Lord_Howe, Australia/Lord_Howe, OK, agree",
    "Asia/Kathmandu, Asia/Kathmandu, OK, agree",
    "America/New_York, America/Panama, WARNING, from 2020-03-08 on",
    "America/Panama, America/New_York, WARNING, from 2020-03-08 on",
    "Asia/Kathmandu, Asia/Kolkata, WARNING, from 2020-01-09 on"
  })
  @DisplayName("The check names the first day on which the system has other rules than the JDK")
  void comparesRules(String zone, String rulesOf, Finding.Result result, String text)
      throws Exception {
    String ofUtc = ZoneCheck.of(ZoneId.of("UTC"), ZoneCheck.SYSTEM_DATA, PAST).details();
    assumeTrue(ofUtc.contains("agree"), "needs zdump and the system's zone data");
    Path file = data.resolve(zone);
    Files.createDirectories(file.resolveSibling("."));
    Files.copy(ZoneCheck.SYSTEM_DATA.resolve(rulesOf), file);

    Finding finding = ZoneCheck.of(ZoneId.of(zone), data, PAST);

    assertThat(finding.details()).contains(text);
    assertThat(finding.result()).isEqualTo(result);
  }

  @Test
  @DisplayName("A system without zone data contradicts nothing")
  void missingData() throws InterruptedException {
    Finding finding = ZoneCheck.of(ZoneId.of("Europe/Berlin"), data, PAST);

    assertThat(finding.details()).contains("no data of the system");
    assertThat(finding.result()).isEqualTo(Finding.Result.OK);
  }
}
