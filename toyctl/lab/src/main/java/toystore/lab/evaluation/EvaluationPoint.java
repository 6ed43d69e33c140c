package toystore.lab.evaluation;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import toystore.lab.load.LoadReport;

/**
 * The result of measuring one scenario with one purchase probability. A measurement consists of
 * several rounds.
 *
 * @param probability the probability that a client buys a product that it found in stock
 * @param crashes the replicas that were killed during the measurement, in the order of the kills
 * @param hitRate the fraction of the product queries that the cache answered, from 0 to 1
 * @param roundsMs the latencies of each single round. The latencies of all rounds together are in
 *     {@code load}
 */
public record EvaluationPoint(
    Scenario scenario,
    double probability,
    List<KilledReplica> crashes,
    LoadReport load,
    double hitRate,
    List<LoadReport.Latencies> roundsMs) {
  public EvaluationPoint {
    crashes = List.copyOf(crashes);
    roundsMs = List.copyOf(roundsMs);
  }

  /** The kinds of request that clients send. */
  enum Kind {
    QUERY("Product queries"),
    PURCHASE("Purchases"),
    ORDER("Order queries");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    String words() {
      return words;
    }
  }

  LoadReport.Latency latency(Kind kind) {
    return latency(load.latencyMs(), kind);
  }

  private static LoadReport.Latency latency(LoadReport.Latencies all, Kind kind) {
    return switch (kind) {
      case QUERY -> all.query();
      case PURCHASE -> all.buy();
      case ORDER -> all.order();
    };
  }

  /**
   * Returns the median latency of this kind of request in one round, in milliseconds, or NaN if the
   * round had no request of this kind.
   */
  double median(int round, Kind kind) {
    LoadReport.Latency latency = latency(roundsMs.get(round), kind);
    return latency.count() > 0 ? latency.p50() : Double.NaN;
  }

  String crashesInWords() {
    return crashes.stream().map(KilledReplica::inWords).collect(Collectors.joining(", "));
  }

  /**
   * Returns statistics over the median latencies of the single rounds. Rounds without a request of
   * this kind are left out.
   */
  DoubleSummaryStatistics medians(Kind kind) {
    return roundsMs.stream()
        .map(round -> latency(round, kind))
        .filter(latency -> latency.count() > 0)
        .mapToDouble(LoadReport.Latency::p50)
        .summaryStatistics();
  }

  String inWords() {
    return String.format(
        Locale.ROOT,
        "%s, p = %s: median of %d queries %.2f ms%s%s",
        scenario,
        probability,
        load.queries(),
        load.latencyMs().query().p50(),
        load.orders() == 0
            ? ""
            : String.format(
                Locale.ROOT,
                ", of %d purchases %.2f ms",
                load.orders(),
                load.latencyMs().buy().p50()),
        crashes.isEmpty() ? "" : "; killed " + crashesInWords());
  }
}
