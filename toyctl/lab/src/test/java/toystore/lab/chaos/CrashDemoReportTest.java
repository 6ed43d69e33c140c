package toystore.lab.chaos;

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
import toystore.internal.codec.Json;
import toystore.lab.check.AcknowledgedOrders;
import toystore.lab.check.LatencySummary;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.ReportPage;

class CrashDemoReportTest {
  @TempDir private Path temp = Path.of("");

  private static CrashDemoReport report(
      long errors, AcknowledgedOrders.Result ledger, boolean equal) {
    return report(errors, ledger, equal, 90);
  }

  private static CrashDemoReport report(
      long errors, AcknowledgedOrders.Result ledger, boolean equal, double returnGap) {
    LatencySummary summary = new LatencySummary(2, 400, 600, 800, 900);
    return new CrashDemoReport(
        7,
        "leader",
        8,
        12.5,
        List.of(
            new Crash(
                1, "order-3", 2000, -5.2, 400.4, "order-2", 450.0, 460.0, 2500.0, 455.2, 480.0,
                returnGap, 1800)),
        100,
        50,
        summary,
        summary,
        summary,
        summary,
        errors,
        0,
        List.of(10, 0, 20),
        new PromiseReport(ledger, equal, true, equal ? List.of() : List.of("<order 3> is lost"), 0),
        List.of(new FaultTimeline.Event(2000, "order-3 is killed")),
        List.of(chart("the whole run"), chart("crash 1"), chart("crash 2")));
  }

  private static PurchaseChart chart(String caption) {
    return new PurchaseChart(caption, "the start", 0, 50, List.of(), List.of());
  }

  private static final AcknowledgedOrders.Result CLEAN =
      new AcknowledgedOrders.Result(100, 100, 0, 0, 0, 0);

  @Test
  @DisplayName(
      "Without violations, the report says that clients noticed nothing and replicas are equal")
  void cleanRunAnswersBothQuestions() {
    CrashDemoReport clean = report(0, CLEAN, true);

    assertThat(clean.holds()).isTrue();
    assertThat(clean.conclusions().getFirst())
        .startsWith("Did a request or the final check fail? No:")
        .contains(
            "no request failed, and the final check found no error",
            "900 ms",
            "of 100 acknowledged orders 100 were found");
    assertThat(clean.conclusions().getLast())
        .startsWith("Do all replicas end with the same database? Yes:");
    assertThat(clean.text()).endsWith(String.join("\n", clean.conclusions()));
  }

  @Test
  @DisplayName("The summary names the longest pause, whether it follows a kill or a return")
  void summaryNamesLongestPause() {
    assertThat(report(0, CLEAN, true, 90).conclusions().getFirst())
        .contains("The longest pause of all purchases was 455 ms, after the kill of order-3");
    assertThat(report(0, CLEAN, true, 1234).page().html())
        .contains("The longest pause of all purchases was 1234 ms, at the return of order-3");
  }

  @Test
  @DisplayName("With violations, the report says that clients noticed failures and replicas differ")
  void violationsChangeTheAnswers() {
    CrashDemoReport bad = report(3, new AcknowledgedOrders.Result(100, 99, 1, 0, 0, 0), false);

    assertThat(bad.holds()).isFalse();
    assertThat(bad.conclusions().getFirst())
        .contains("? Yes:", "3 requests failed, and the final check found errors", "1 were lost");
    assertThat(bad.conclusions().getLast()).contains("? No:");
  }

  @Test
  @DisplayName("If only the final check found an error, the report says so")
  void errorOfTheFinalCheckIsNamed() {
    CrashDemoReport lost = report(0, new AcknowledgedOrders.Result(100, 99, 1, 0, 0, 0), true);

    assertThat(lost.conclusions().getFirst())
        .contains("? Yes:", "no request failed, and the final check found errors", "1 were lost");
  }

  @Test
  @DisplayName("The page needs no other file, and all text in the page is escaped")
  void pageIsSelfContainedAndEscaped() throws IOException {
    CrashDemoReport bad = report(0, CLEAN, false);
    Path file = temp.resolve("reports").resolve("crash.html");

    ReportPage.write(file, bad, bad.page());

    String page = Files.readString(file, UTF_8);
    assertThat(page)
        .doesNotContain("href=", "url(", "@import", "src=", "<order 3>")
        .contains("&lt;order 3&gt; is lost", "order-3 is killed", "A promise was broken.")
        .contains("the whole run", "<td class=n>455</td>", "Length of the gap (ms)")
        .contains("New leader elected (ms after the kill)")
        .containsSubsequence("crash 1", "<details><summary><h2>1 more crash</h2>", "crash 2");
    JsonNode json = Json.mapper().readTree(Files.readAllBytes(temp.resolve("reports/crash.json")));
    assertThat(json.get("seed").asLong()).isEqualTo(7);
    assertThat(json.has("charts")).isFalse();
    assertThat(json.at("/crashes/0/gap").asDouble()).isEqualTo(455.2);
    assertThat(json.at("/proof/ledger/lost").asLong()).isZero();
  }
}
