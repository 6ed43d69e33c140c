package toystore.toyctl.chaos.evaluation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.protocol.codec.Json;
import toystore.toyctl.chaos.load.LoadReport;
import toystore.toyctl.chaos.load.LoadReport.Latency;
import toystore.toyctl.chaos.report.ReportPage;

class EvaluationReportTest {
  private static final Latency NONE = new Latency(0, 0, 0, 0, 0);

  @TempDir private Path temp = Path.of("");

  private static EvaluationPoint point(
      Scenario scenario, double p, long errors, String... crashes) {
    Latency purchases = p == 0 ? NONE : new Latency(40, 4.5, 6, 9, 12);
    return new EvaluationPoint(
        scenario,
        p,
        List.of(crashes),
        new LoadReport(
            50,
            purchases.count(),
            0,
            errors,
            purchases.count(),
            0,
            0,
            5,
            7,
            10,
            new LoadReport.Latencies(new Latency(50, 0.25, 0.5, 1, 2), purchases, purchases)));
  }

  private static EvaluationReport report(long errors) {
    return new EvaluationReport(
        7,
        5,
        10,
        new Machine("a processor", 2, 4096, "Linux", "a JVM"),
        List.of(
            point(Scenario.CACHE, 0, 0),
            point(Scenario.CACHE, 0.8, 0),
            point(Scenario.CRASHES, 0, 0, "order-3 (leader)"),
            point(Scenario.CRASHES, 0.8, errors, "order-1", "order-2"),
            point(Scenario.NO_CACHE, 0, 0),
            point(Scenario.NO_CACHE, 0.8, 0)),
        List.of());
  }

  @Test
  @DisplayName("The page has labelled charts, tables, the machine and the seed")
  void pageIsComplete() throws IOException {
    EvaluationReport report = report(0);
    Path file = temp.resolve("evaluation.html");
    ReportPage.write(file, report, report.page());

    assertThat(Files.readString(file, UTF_8))
        .contains("All promises held")
        .contains("Product queries: median latency")
        .contains("Purchases: 99th percentile")
        .contains("cache on, crashes")
        .contains("order-1, order-2")
        .contains("a processor, 2 cores")
        .contains("seed 7")
        .contains("notice the 3 crashes in a request or in the final check? No")
        .doesNotContain("href=", "url(", "@import", "src=");
    JsonNode json = Json.mapper().readTree(Files.readAllBytes(temp.resolve("evaluation.json")));
    assertThat(json.get("points").size()).isEqualTo(6);
    assertThat(json.at("/points/1/load/latency_ms/order/p50").asDouble()).isEqualTo(4.5);
    assertThat(json.at("/machine/cores").asInt()).isEqualTo(2);
  }

  @Test
  @DisplayName("The CSV file has a line for each kind of request in each measurement")
  void csvHasALineForEachKind() {
    assertThat(report(0).csv().lines())
        .hasSize(1 + 6 * 3)
        .contains("scenario,probability,request,count,p50_ms,p90_ms,p99_ms,max_ms,crashes")
        .contains("\"cache on, crashes\",0.8,purchase,40,4.500,6.000,9.000,12.000,2");
  }

  @Test
  @DisplayName("A failed request is reported")
  void failedRequestIsReported() {
    assertThat(report(0).holds()).isTrue();
    assertThat(report(1).holds()).isFalse();
    assertThat(report(1).text()).contains("final check? Yes: 1 requests failed");
  }
}
