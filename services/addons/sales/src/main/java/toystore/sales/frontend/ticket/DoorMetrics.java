package toystore.sales.frontend.ticket;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.frontend.http.FailureStatus;
import toystore.internal.http.ApiException;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;
import toystore.protocol.api.Refusal;

/** Counts the requests to admit a ticket by their outcome, and measures how long they take. */
public final class DoorMetrics {
  private static final List<String> OUTCOMES =
      List.of(
          "admitted",
          "undone",
          "repeated",
          "unknown",
          "replaced",
          "cancelled",
          "wrong_place",
          "already_admitted",
          "not_admitted",
          "too_many",
          "bad_request",
          "unavailable");

  private final Map<String, Counter> counters = new HashMap<>();
  private final Timer decided;

  /**
   * Handles one scan of a ticket: sends a response with status 200, and returns the name of the
   * outcome.
   */
  @FunctionalInterface
  interface Scan {
    String answer() throws InterruptedException;
  }

  /** Registers all counters at zero, so that monitoring sees the first failure as an increase. */
  public DoorMetrics(MeterRegistry registry) {
    for (String outcome : OUTCOMES) {
      counters.put(
          outcome,
          Meters.counter(
              registry,
              "toystore.door.scans",
              "Requests to admit a ticket or to undo that, by outcome.",
              "outcome",
              outcome));
    }
    decided =
        TimerBuckets.CHECKOUT.timer(
            registry, "toystore.door.seconds", "Time that the front end needed to answer a scan.");
  }

  void measure(Scan scan) throws InterruptedException {
    long begun = System.nanoTime();
    String outcome = "unavailable";
    try {
      outcome = scan.answer();
    } catch (RuntimeException e) {
      outcome = outcomeOf(e);
      throw e;
    } finally {
      decided.record(System.nanoTime() - begun, NANOSECONDS);
      requireNonNull(counters.get(outcome)).increment();
    }
  }

  private static String outcomeOf(RuntimeException error) {
    Refusal refusal = error instanceof ApiException known ? known.refusal() : null;
    if (refusal != null) {
      return refusal.reason().toString();
    }
    int status = FailureStatus.of(error);
    return status == 404 || status == 410
        ? "unknown"
        : status < 500 ? "bad_request" : "unavailable";
  }
}
