package toystore.toyctl.chaos.evaluation;

import java.util.List;
import java.util.Locale;
import toystore.toyctl.chaos.load.LoadReport;

/**
 * One measurement.
 *
 * @param probability the probability that a client buys a product that it found in stock
 * @param crashes the replicas that were killed during the measurement, in this order
 */
public record EvaluationPoint(
    Scenario scenario, double probability, List<String> crashes, LoadReport load) {
  public EvaluationPoint {
    crashes = List.copyOf(crashes);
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
    return switch (kind) {
      case QUERY -> load.latencyMs().query();
      case PURCHASE -> load.latencyMs().buy();
      case ORDER -> load.latencyMs().order();
    };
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
        crashes.isEmpty() ? "" : "; killed " + String.join(", ", crashes));
  }
}
