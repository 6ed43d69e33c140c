package toystore.lab.evaluation;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.lab.evaluation.EvaluationPoint.Kind;
import toystore.lab.load.LoadReport;
import toystore.lab.report.LineChart;
import toystore.lab.report.ReportPage;
import toystore.lab.report.ReportPage.Section;
import toystore.toyctl.cluster.TextTable;

/**
 * The result of {@code toyctl evaluate}.
 *
 * @param seed the seed of all random choices
 * @param seconds the length of each measurement, in seconds
 * @param findings the errors of clients, and the differences between replicas or to the stock
 */
public record EvaluationReport(
    long seed,
    int clients,
    double seconds,
    Machine machine,
    List<EvaluationPoint> points,
    List<String> findings) {
  private static final String CSV_HEADER =
      "scenario,probability,request,count,p50_ms,p90_ms,p99_ms,max_ms,crashes,hit_rate,lowest_p50_ms,"
          + "highest_p50_ms\n";

  public EvaluationReport {
    points = List.copyOf(points);
    findings = List.copyOf(findings);
  }

  /** Whether no client saw an error, and all replicas were equal at the end. */
  public boolean holds() {
    return findings.isEmpty() && points.stream().allMatch(point -> point.load().clean());
  }

  private TextTable table(String... header) {
    TextTable table = new TextTable(header);
    for (EvaluationPoint point : points) {
      for (Kind kind : Kind.values()) {
        LoadReport.Latency latency = point.latency(kind);
        if (latency.count() > 0) {
          table.row(
              point.scenario(),
              point.probability(),
              kind.words(),
              latency.count(),
              millis(latency.p50()),
              spread(point.medians(kind)),
              millis(latency.reliableP90()),
              millis(latency.reliableP99()),
              millis(latency.max()),
              kind == Kind.QUERY ? Long.valueOf(Math.round(point.hitRate() * 100)) : null);
        }
      }
    }
    return table;
  }

  /** A latency with two decimal places, as a number, so that its column is aligned to the right. */
  private static @Nullable Number millis(@Nullable Double value) {
    return value == null ? null : BigDecimal.valueOf(Math.round(value * 100), 2);
  }

  private static @Nullable String spread(DoubleSummaryStatistics medians) {
    return medians.getCount() < 2
        ? null
        : millis(medians.getMin()) + " to " + millis(medians.getMax());
  }

  private static String cell(@Nullable Double ms) {
    return ms == null || ms.isInfinite() ? "" : String.format(Locale.ROOT, "%.3f", ms);
  }

  /** The measurements as comma-separated values, one line for each kind of request. */
  public String csv() {
    StringBuilder csv = new StringBuilder(CSV_HEADER);
    for (EvaluationPoint point : points) {
      for (Kind kind : Kind.values()) {
        LoadReport.Latency latency = point.latency(kind);
        csv.append(
            String.format(
                Locale.ROOT,
                "\"%s\",%s,%s,%d,%.3f,%s,%s,%.3f,%d,%.3f,%s,%s\n",
                point.scenario(),
                point.probability(),
                kind.name().toLowerCase(Locale.ROOT),
                latency.count(),
                latency.p50(),
                cell(latency.reliableP90()),
                cell(latency.reliableP99()),
                latency.max(),
                point.crashes().size(),
                point.hitRate(),
                cell(point.medians(kind).getMin()),
                cell(point.medians(kind).getMax())));
      }
    }
    return csv.toString();
  }

  public String text() {
    return table(
                "SCENARIO",
                "P",
                "REQUEST",
                "COUNT",
                "P50 MS",
                "P50 OF ROUNDS",
                "P90 MS",
                "P99 MS",
                "MAX MS",
                "HITS %")
            .render()
        + "\n\n"
        + String.join("\n", conclusions());
  }

  private List<String> conclusions() {
    long orders = points.stream().mapToLong(point -> point.load().orders()).sum();
    long verified = points.stream().mapToLong(point -> point.load().verified()).sum();
    long errors = points.stream().mapToLong(point -> point.load().errors()).sum();
    int crashes = points.stream().mapToInt(point -> point.crashes().size()).sum();
    return List.of(
        String.format(
            Locale.ROOT,
            "%d clients, %s s for each measurement, seed %d. Machine: %s.",
            clients,
            seconds,
            seed,
            machine.inWords()),
        effectOfTheCache(),
        String.format(
            Locale.ROOT,
            "Did clients notice the %d crashes in a request or in the final check? %s: %d requests"
                + " failed, and %d of %d orders were unchanged when the clients read them again.",
            crashes,
            errors == 0 && verified == orders ? "No" : "Yes",
            errors,
            verified,
            orders));
  }

  /** A difference counts only if the medians of all rounds agree on it. */
  private String effectOfTheCache() {
    Map<String, List<String>> effects = new LinkedHashMap<>();
    for (EvaluationPoint cached : points) {
      if (cached.scenario() == Scenario.CACHE) {
        DoubleSummaryStatistics with = cached.medians(Kind.QUERY);
        DoubleSummaryStatistics without =
            point(Scenario.NO_CACHE, cached.probability()).orElseThrow().medians(Kind.QUERY);
        String effect =
            with.getMax() < without.getMin()
                ? "faster in every round"
                : with.getMin() > without.getMax()
                    ? "slower in every round"
                    : "not clearly different";
        effects
            .computeIfAbsent(effect, _ -> new ArrayList<>())
            .add(String.valueOf(cached.probability()));
      }
    }
    return effects.entrySet().stream()
        .map(effect -> effect.getKey() + " at p = " + String.join(", ", effect.getValue()))
        .collect(Collectors.joining("; ", "With the cache, the median product query was ", "."));
  }

  private Optional<EvaluationPoint> point(Scenario scenario, double probability) {
    return points.stream()
        .filter(point -> point.scenario() == scenario && point.probability() == probability)
        .findFirst();
  }

  /** The report as an HTML page. */
  public ReportPage page() {
    List<Section> sections = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      if (points.stream().anyMatch(point -> point.latency(kind).count() > 0)) {
        List<LineChart> charts = new ArrayList<>();
        charts.add(chart(kind, "Median latency", LoadReport.Latency::p50));
        if (points.stream().anyMatch(point -> point.latency(kind).reliableP99() != null)) {
          charts.add(
              chart(kind, "99th percentile of the latency", LoadReport.Latency::reliableP99));
        }
        sections.add(Section.lines(kind.words(), charts));
      }
    }
    sections.add(
        Section.table(
            "All measurements",
            "p is the probability that a client buys a product that it found in stock. A latency"
                + " includes all retries of the client. A 90th percentile needs 100 requests, and a"
                + " 99th 1,000.",
            table(
                "Scenario",
                "p",
                "Request",
                "Count",
                "Median (ms)",
                "Medians of the rounds (ms)",
                "90th percentile (ms)",
                "99th percentile (ms)",
                "Maximum (ms)",
                "Cache hits (%)")));
    TextTable crashes = new TextTable("p", "Killed replicas, in this order");
    points.stream()
        .filter(point -> !point.crashes().isEmpty())
        .forEach(point -> crashes.row(point.probability(), String.join(", ", point.crashes())));
    sections.add(Section.table("Crashes", "Each replica was restarted after its crash.", crashes));
    return new ReportPage(
        "Evaluation of the toy store", holds(), conclusions(), findings, sections);
  }

  private LineChart chart(
      Kind kind, String name, Function<LoadReport.Latency, @Nullable Double> value) {
    List<Double> probabilities =
        points.stream().map(EvaluationPoint::probability).distinct().sorted().toList();
    List<LineChart.Line> lines = new ArrayList<>();
    for (Scenario scenario : Scenario.values()) {
      List<@Nullable Double> heights = new ArrayList<>();
      for (double probability : probabilities) {
        heights.add(
            point(scenario, probability)
                .map(point -> point.latency(kind))
                .filter(latency -> latency.count() > 0)
                .map(value)
                .orElse(null));
      }
      lines.add(new LineChart.Line(scenario.toString(), heights));
    }
    return new LineChart(
        kind.words() + ": " + name.toLowerCase(Locale.ROOT) + " for each purchase probability",
        name + " (ms)",
        "Purchase probability p",
        probabilities.stream().map(String::valueOf).toList(),
        lines);
  }
}
