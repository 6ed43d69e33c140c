package toystore.lab.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.lab.check.AcknowledgedOrders;
import toystore.lab.check.LatencySummary;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.ReportPage;

class ChaosReportTest {
  @TempDir private Path temp = Path.of("");

  private static ChaosReport report(List<FaultEffect> effects) {
    return new ChaosReport(
        7,
        6,
        2,
        60,
        effects,
        List.of(),
        0,
        3L,
        100,
        500,
        new LatencySummary(100, 3, 5, 900, 15_000),
        effects.stream().mapToInt(FaultEffect::unavailable).sum(),
        effects.stream().mapToInt(FaultEffect::unanswered).sum(),
        List.of(100),
        new PromiseReport(
            new AcknowledgedOrders.Result(100, 100, 0, 0, 0, 0), true, true, List.of(), 0),
        List.of(new FaultTimeline.Event(1000, "kill leader: order-3 is killed")),
        new PurchaseChart("the run", "the start", 0, 50, List.of(), List.of()));
  }

  private static FaultEffect effect(String name, int number, int longWaits, long longestWaitMs) {
    return new FaultEffect(
        new InjectedFault(name, "order-3 is affected", 1000L * number, 1000L * number + 500),
        2,
        1,
        longWaits,
        longestWaitMs);
  }

  @Test
  @DisplayName("The report says which fault caused the longest wait")
  void longestWaitIsExplained() {
    ChaosReport report =
        report(List.of(effect("kill leader", 1, 0, 0), effect("cut off front end", 9, 3, 15_040)));

    assertThat(report.text())
        .contains("All promises held during 2 faults.", "elections beside busy neighbours: 3\n")
        .contains("status 503: 4. Requests without a response: 2. Waits of more than 1 s: 3.")
        .contains(
            "was 15.04 s, because of the fault 'cut off front end', which was injected 9.0 s");
    assertThat(report(List.of()).explanation()).startsWith("No request failed");
  }

  @Test
  @DisplayName("The table combines faults of one kind, and a long list of faults is folded")
  void longListIsFolded() throws IOException {
    List<FaultEffect> effects =
        IntStream.range(0, 16).mapToObj(i -> effect("kill leader", i, 1, 1000 + i)).toList();
    Path file = temp.resolve("chaos.html");

    ReportPage.write(file, report(effects), report(effects).page());

    assertThat(report(effects).text()).containsPattern("kill leader +16 +32 +16 +16 +1\\.02");
    assertThat(Files.readString(file, UTF_8))
        .contains("<h2>Kinds of faults</h2>", "<details><summary><h2>Each fault</h2>")
        .contains("Longest wait (s)", "Injected (s after the start)", "<h2>Timeline</h2>")
        .doesNotContain("<summary><h2>Timeline");
    JsonNode json = Json.mapper().readTree(Files.readAllBytes(temp.resolve("chaos.json")));
    assertThat(json.at("/faults/kill leader").asInt()).isEqualTo(16);
    assertThat(json.at("/marks_ms/1").asInt()).isEqualTo(1000);
    assertThat(json.at("/effects/1/fault/name").asString()).isEqualTo("kill leader");
    assertThat(json.has("chart")).isFalse();
  }
}
