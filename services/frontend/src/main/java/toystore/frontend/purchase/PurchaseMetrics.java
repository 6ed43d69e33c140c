package toystore.frontend.purchase;

import io.micrometer.core.instrument.Counter;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import toystore.frontend.http.FailureStatus;
import toystore.internal.message.NodeDetails;
import toystore.node.metrics.Meters;

/**
 * Counts purchases by outcome, and measures the duration of successful purchases. The counters of
 * all outcomes exist from the start of the front end, so that the first failure is visible as an
 * increase.
 */
public final class PurchaseMetrics {
  /**
   * The outcome of a purchase. The metric's label {@code outcome} has these names in lower case.
   */
  private enum Outcome {
    PLACED,
    REPLAYED,
    OUT_OF_STOCK,
    UNKNOWN_PRODUCT,
    OTHER_BODY,
    BAD_REQUEST,
    UNAVAILABLE
  }

  private final Map<Outcome, Counter> outcomes = new EnumMap<>(Outcome.class);
  private final SuccessfulPurchases successes = new SuccessfulPurchases();

  public PurchaseMetrics(PrometheusMeterRegistry registry) {
    for (Outcome outcome : Outcome.values()) {
      String label = outcome.name().toLowerCase(Locale.ROOT);
      outcomes.put(
          outcome,
          Meters.counter(
              registry, "toystore.purchases", "Purchases by outcome.", "outcome", label));
    }
    registry.getPrometheusRegistry().register(successes);
  }

  /**
   * Returns the number of successful purchases, and the total time that the front end needed for
   * them.
   */
  public NodeDetails.Purchases successful() {
    return successes.totals();
  }

  void succeeded(long order, boolean repeated, long nanos) {
    successes.add(order, nanos);
    count(repeated ? Outcome.REPLAYED : Outcome.PLACED);
  }

  void failed(Throwable error) {
    int status = FailureStatus.of(error);
    Outcome outcome =
        switch (status) {
          case 404, 410 -> Outcome.UNKNOWN_PRODUCT;
          case 409 -> Outcome.OUT_OF_STOCK;
          case 422 -> Outcome.OTHER_BODY;
          default -> status < 500 ? Outcome.BAD_REQUEST : Outcome.UNAVAILABLE;
        };
    count(outcome);
  }

  private void count(Outcome outcome) {
    Objects.requireNonNull(outcomes.get(outcome)).increment();
  }
}
