package toystore.lab.evaluation;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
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
 * @param seconds the planned duration of each measurement. Each entry of {@code points} contains
 *     its actual duration
 * @param findings the errors that clients saw, and any mismatches that the final check found
 *     between the replicas or between the orders and the stock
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
          + "highest_p50_ms,seconds\n";
  private static final String LEGEND =
      "The seconds include the time in which the clients read their orders again. The change"
          + " compares a median with that of \"cache on\". It is unclear unless each round shows"
          + " it by more than a tenth.";

  public EvaluationReport {
    points = List.copyOf(points);
    findings = List.copyOf(findings);
  }

  /** Returns whether no client saw an error and the final check found no mismatch. */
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
              BigDecimal.valueOf(Math.round(point.load().seconds() * 10), 1),
              kind.words(),
              latency.count(),
              millis(latency.p50()),
              change(point, kind),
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

  private @Nullable String change(EvaluationPoint point, Kind kind) {
    return point(Scenario.CACHE, point.probability())
        .filter(base -> point.scenario() != Scenario.CACHE && base.latency(kind).count() > 0)
        .map(base -> Difference.of(point, base, kind).inWords())
        .orElse(null);
  }

  /**
   * Rounds a latency to two decimal places. The result is a number rather than a string, because a
   * table aligns numbers to the right.
   */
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

  /** Returns the results as CSV, with one line for each measurement and kind of request. */
  public String csv() {
    StringBuilder csv = new StringBuilder(CSV_HEADER);
    for (EvaluationPoint point : points) {
      for (Kind kind : Kind.values()) {
        LoadReport.Latency latency = point.latency(kind);
        csv.append(
            String.format(
                Locale.ROOT,
                "\"%s\",%s,%s,%d,%.3f,%s,%s,%.3f,%d,%.3f,%s,%s,%.1f\n",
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
                cell(point.medians(kind).getMax()),
                point.load().seconds()));
      }
    }
    return csv.toString();
  }

  public String text() {
    return table(
                "SCENARIO",
                "P",
                "SECONDS",
                "REQUEST",
                "COUNT",
                "P50 MS",
                "CHANGE",
                "P50 OF ROUNDS",
                "P90 MS",
                "P99 MS",
                "MAX MS",
                "HITS %")
            .render()
        + "\n\n"
        + LEGEND
        + "\n\n"
        + String.join("\n", conclusions());
  }

  private List<String> conclusions() {
    return List.of(
        String.format(
            Locale.ROOT,
            "%d clients, at least %s s for each measurement, seed %d. Machine: %s.",
            clients,
            seconds,
            seed,
            machine.inWords()),
        effectOfTheCache(),
        effectOfCrashes());
  }

  private List<EvaluationPoint> pointsOf(Scenario scenario) {
    return points.stream().filter(point -> point.scenario() == scenario).toList();
  }

  private String effectOfTheCache() {
    boolean helps = false;
    List<String> effects = new ArrayList<>();
    for (EvaluationPoint with : pointsOf(Scenario.CACHE)) {
      EvaluationPoint without = point(Scenario.NO_CACHE, with.probability()).orElseThrow();
      Difference difference = Difference.of(with, without, Kind.QUERY);
      helps |= difference.clearlyFaster();
      effects.add(
          String.format(
              Locale.ROOT,
              "at p = %s from %s to %s ms, %s",
              with.probability(),
              millis(without.latency(Kind.QUERY).p50()),
              millis(with.latency(Kind.QUERY).p50()),
              difference.inWords()));
    }
    return "Does the cache help at any p? %s. It changed the median product query %s."
        .formatted(helps ? "Yes" : "Not clearly", String.join("; ", effects));
  }

  /**
   * Returns a summary of whether the clients noticed the crashes. It counts only crashes that
   * happened during purchases. Product queries need no order replica, so they cannot show the
   * effect of a crash.
   */
  private String effectOfCrashes() {
    List<EvaluationPoint> crashed = pointsOf(Scenario.CRASHES);
    List<KilledReplica> crashes =
        crashed.stream()
            .flatMap(point -> point.crashes().stream())
            .filter(KilledReplica::duringPurchases)
            .toList();
    if (crashes.isEmpty()) {
      return "Did clients notice crashes? Unknown: nobody was buying when the replicas crashed.";
    }
    long orders = crashed.stream().mapToLong(point -> point.load().orders()).sum();
    long verified = crashed.stream().mapToLong(point -> point.load().verified()).sum();
    long errors = crashed.stream().mapToLong(point -> point.load().errors()).sum();
    return String.format(
        Locale.ROOT,
        "During purchases, %d replicas were killed, %d of them as the leader. Did clients notice in"
            + " a request or in the final check? %s: %d requests failed, and %d of %d orders were"
            + " unchanged when the clients read them again. The slowest purchase took %.0f ms.",
        crashes.size(),
        crashes.stream().filter(KilledReplica::leader).count(),
        errors == 0 && verified == orders ? "No" : "Yes",
        errors,
        verified,
        orders,
        crashed.stream().mapToDouble(point -> point.latency(Kind.PURCHASE).max()).max().orElse(0));
  }

  private Optional<EvaluationPoint> point(Scenario scenario, double probability) {
    return points.stream()
        .filter(point -> point.scenario() == scenario && point.probability() == probability)
        .findFirst();
  }

  /** Returns the report as an HTML page. */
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
                + " 99th 1,000. "
                + LEGEND,
            table(
                "Scenario",
                "p",
                "Seconds",
                "Request",
                "Count",
                "Median (ms)",
                "Change",
                "Medians of the rounds (ms)",
                "90th percentile (ms)",
                "99th percentile (ms)",
                "Maximum (ms)",
                "Cache hits (%)")));
    TextTable crashes = new TextTable("p", "Killed replicas, in this order");
    pointsOf(Scenario.CRASHES)
        .forEach(point -> crashes.row(point.probability(), point.crashesInWords()));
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
