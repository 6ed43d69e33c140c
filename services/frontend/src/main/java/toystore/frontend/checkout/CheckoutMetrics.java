package toystore.frontend.checkout;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.helidon.webserver.http.Handler;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.LongAdder;
import toystore.frontend.http.FailureStatus;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;
import toystore.protocol.message.NodeDetails;

/**
 * Counts the requests that change checkouts or cancel orders, and measures how long they take. All
 * counters exist from the start of the front end, so that the first failure is an increase.
 */
public final class CheckoutMetrics {
  private final MeterRegistry registry;
  private final LongAdder bought = new LongAdder();
  private final LongAdder boughtNanos = new LongAdder();

  public CheckoutMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** The successes of the steps that {@link #buying} measures. */
  public NodeDetails.Purchases successful() {
    return new NodeDetails.Purchases(bought.sum(), boughtNanos.sum() / 1e6);
  }

  /** Like {@link #measured}, for a step that every buyer waits for. */
  public Handler buying(String step, Handler handler) {
    return measured(
        step,
        (request, response) -> {
          long begun = System.nanoTime();
          handler.handle(request, response);
          boughtNanos.add(System.nanoTime() - begun);
          bought.increment();
        });
  }

  /** The time of a refusal counts too: a confirm that comes too late ends as one. */
  public Handler measured(String step, Handler handler) {
    Timer decided =
        TimerBuckets.CHECKOUT.timer(
            registry,
            "toystore.checkout.seconds",
            "Time that the front end needed for a step that succeeded or got status 409.",
            "step",
            step);
    Counter ok = counter(step, "ok");
    Counter refused = counter(step, "refused");
    Counter badRequest = counter(step, "bad_request");
    Counter unavailable = counter(step, "unavailable");
    return (request, response) -> {
      long begun = System.nanoTime();
      int status = 503;
      try {
        handler.handle(request, response);
        status = 200;
      } catch (RuntimeException e) {
        status = FailureStatus.of(e);
        throw e;
      } finally {
        if (status == 200 || status == 409) {
          decided.record(System.nanoTime() - begun, NANOSECONDS);
          (status == 200 ? ok : refused).increment();
        } else {
          (status < 500 ? badRequest : unavailable).increment();
        }
      }
    };
  }

  private Counter counter(String step, String outcome) {
    return Meters.counter(
        registry,
        "toystore.checkout.requests",
        "Steps of checkouts and cancellations by outcome.",
        "step",
        step,
        "outcome",
        outcome);
  }
}
