package toystore.frontend;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;
import toystore.protocol.api.ApiException;
import toystore.protocol.message.NodeDetails;

/**
 * Counts purchases by outcome, and measures how long they take. The counters of all outcomes exist
 * from the start of the front end, so that the first failure is visible as an increase.
 */
final class PurchaseMetrics {
  /** What became of a purchase. The label {@code outcome} has these names in lower case. */
  enum Outcome {
    PLACED,
    REPLAYED,
    OUT_OF_STOCK,
    UNKNOWN_PRODUCT,
    OTHER_BODY,
    BAD_REQUEST,
    UNAVAILABLE
  }

  private final Map<Outcome, Timer> outcomes = new EnumMap<>(Outcome.class);
  private final SuccessfulPurchases successes;

  PurchaseMetrics(PrometheusMeterRegistry registry) {
    for (Outcome outcome : Outcome.values()) {
      String[] label = {"outcome", outcome.name().toLowerCase(Locale.ROOT)};
      Timer timer =
          TimerBuckets.REQUEST.timer(
              registry, "toystore.purchases.seconds", "Time of purchases by outcome.", label);
      Meters.counterOf(
          registry, "toystore.purchases", "Purchases by outcome.", timer, Timer::count, label);
      outcomes.put(outcome, timer);
    }
    this.successes =
        new SuccessfulPurchases(List.of(timer(Outcome.PLACED), timer(Outcome.REPLAYED)));
    registry.getPrometheusRegistry().register(successes);
  }

  /** The purchases that succeeded, and how long the front end needed for them. */
  NodeDetails.Purchases successful() {
    return successes.totals();
  }

  /** Thrown when a purchase is refused for a reason that the metrics count separately. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;
    private final ApiException response;

    Refused(Outcome outcome, ApiException response) {
      super(response.getMessage(), null, false, false);
      this.outcome = outcome;
      this.response = response;
    }
  }

  /** A purchase that succeeded. */
  record Accepted(Outcome outcome, long order) {}

  /** Handles a purchase. Throws an exception if the purchase does not succeed. */
  @FunctionalInterface
  interface PurchaseHandler {
    Accepted handle(ServerRequest request, ServerResponse response) throws Exception;
  }

  Handler measured(PurchaseHandler handler) {
    return (request, response) -> {
      long begun = System.nanoTime();
      Outcome outcome = Outcome.UNAVAILABLE;
      try {
        Accepted accepted = handler.handle(request, response);
        outcome = accepted.outcome();
        successes.addExample(accepted.order(), System.nanoTime() - begun);
      } catch (Refused e) {
        outcome = e.outcome;
        throw e.response;
      } catch (ApiException e) {
        outcome = e.status() < 500 ? Outcome.BAD_REQUEST : Outcome.UNAVAILABLE;
        throw e;
      } finally {
        timer(outcome).record(System.nanoTime() - begun, NANOSECONDS);
      }
    };
  }

  private Timer timer(Outcome outcome) {
    return Objects.requireNonNull(outcomes.get(outcome));
  }
}
