package toystore.lab.evaluation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.lab.load.LoadReport;
import toystore.lab.load.LoadReport.Latency;
import toystore.lab.report.ReportPage;

class EvaluationReportTest {
  private static final Latency NONE = new Latency(0, 0, 0, 0, 0);

  @TempDir private Path temp = Path.of("");

  private static EvaluationPoint point(
      Scenario scenario, double p, long errors, KilledReplica... crashes) {
    Latency purchases = p == 0 ? NONE : new Latency(4_000, 4.5, 6, 9, 12);
    // The second round is colder. At p = 0.8, it is also slower with the cache than without.
    boolean cached = scenario != Scenario.NO_CACHE;
    double slowest = cached ? 0.7 + p : 0.9;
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
            crashes.length == 0 ? 10 : 12.34,
            new LoadReport.Latencies(
                new Latency(50, cached ? 0.25 : 0.625, 0.5, 1, 2), purchases, purchases)),
        scenario == Scenario.NO_CACHE ? 0 : 1 - p,
        List.of(round(scenario == Scenario.NO_CACHE ? 0.6 : 0.2), round(slowest)));
  }

  private static LoadReport.Latencies round(double median) {
    return new LoadReport.Latencies(new Latency(25, median, 1, 1, 1), NONE, NONE);
  }

  private static EvaluationReport report(long errors) {
    return report(errors, 0, 0.8);
  }

  private static EvaluationReport report(long errors, double... probabilities) {
    List<EvaluationPoint> points = new ArrayList<>();
    for (double p : probabilities) {
      KilledReplica[] crashes = {
        new KilledReplica("order-3", true, p > 0), new KilledReplica("order-1", false, p > 0)
      };
      points.add(point(Scenario.CACHE, p, 0));
      points.add(point(Scenario.NO_CACHE, p, 0));
      points.add(point(Scenario.CRASHES, p, p > 0 ? errors : 0, crashes));
    }
    Machine machine = new Machine("a processor", 2, 4096, "Linux", "a JVM");
    return new EvaluationReport(7, 5, 10, machine, points, List.of());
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
        .contains("order-3 (leader), order-1")
        .contains("a processor, 2 cores")
        .contains("seed 7")
        .contains("notice in a request or in the final check? No")
        .doesNotContain("href=", "url(", "@import", "src=");
    JsonNode json = Json.mapper().readTree(Files.readAllBytes(temp.resolve("evaluation.json")));
    assertThat(json.get("points").size()).isEqualTo(6);
    assertThat(json.at("/points/3/load/latency_ms/order/p50").asDouble()).isEqualTo(4.5);
    assertThat(json.at("/machine/cores").asInt()).isEqualTo(2);
  }

  @Test
  @DisplayName("The CSV file has a line for each kind of request in each measurement")
  void csvHasALineForEachKind() {
    assertThat(report(0).csv().lines())
        .hasSize(1 + 6 * 3)
        .contains(
            "scenario,probability,request,count,p50_ms,p90_ms,p99_ms,max_ms,crashes,hit_rate,"
                + "lowest_p50_ms,highest_p50_ms,seconds")
        .contains("\"cache on, crashes\",0.8,purchase,4000,4.500,6.000,9.000,12.000,2,0.200,,,12.3")
        .contains("\"cache on\",0.0,query,50,0.250,,,2.000,0,1.000,0.200,0.700,10.0");
  }

  @Test
  @DisplayName("The report shows the spread and the hit rate, and no percentile of few requests")
  void reportShowsHowCertainItIs() {
    assertThat(report(0).text())
        .containsPattern(
            "cache on +0.0 +10.0 +Product queries +50 +0.25 +- +0.20 to 0.70 +- +- +2.00 +100")
        .containsPattern("cache off +0.0 +10.0 +Product queries +50 +0.63 +\\+150 % +0.60")
        .containsPattern("crashes +0.8 +12.3 +Purchases +4000 +4.50 +\\+0 % \\(unclear\\)");
  }

  @Test
  @DisplayName("The cache's gain is a number, and counts only if each round shows it")
  void gainOfTheCacheIsANumber() {
    assertThat(report(0).text())
        .contains("Does the cache help at any p? Yes.")
        .contains("at p = 0.0 from 0.63 to 0.25 ms, -60 %; at p = 0.8 from")
        .contains("-60 % (unclear).");
    assertThat(report(0, 0.8).text()).contains("Does the cache help at any p? Not clearly.");
  }

  @Test
  @DisplayName("A crash while nobody buys does not count as unnoticed")
  void onlyCrashesDuringPurchasesCount() {
    assertThat(report(0).text())
        .contains("During purchases, 2 replicas were killed, 1 of them as the leader.")
        .contains("The slowest purchase took 12 ms.");
    assertThat(report(0, 0).text()).contains("notice crashes? Unknown").doesNotContain("? No");
  }

  @Test
  @DisplayName("A store that gets steadily faster favours none of the measurements")
  void turnsCancelADrift() {
    List<String> turns = Evaluation.inAlternatingOrder(List.of("a", "b", "c", "d"));

    Map<String, Double> meanPosition =
        IntStream.range(0, turns.size())
            .boxed()
            .collect(Collectors.groupingBy(turns::get, Collectors.averagingInt(i -> i)));

    assertThat(meanPosition.values()).hasSize(4).containsOnly((turns.size() - 1) / 2.0);
  }

  @Test
  @DisplayName("A failed request is reported")
  void failedRequestIsReported() {
    assertThat(report(0).holds()).isTrue();
    assertThat(report(1).holds()).isFalse();
    assertThat(report(1).text()).contains("final check? Yes: 1 requests failed");
  }
}
