package toystore.sales.frontend.checkout;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.FailureStatus;
import toystore.internal.message.NodeDetails;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;

/**
 * Counts the requests that change checkouts or cancel orders, and measures how long they take. A
 * <em>step</em> is one kind of request, such as create, confirm or cancel.
 *
 * <p>All counters are registered at zero when the front end starts, so that monitoring sees the
 * first failure as an increase.
 */
public final class CheckoutMetrics {
  private final MeterRegistry registry;
  private final LongAdder bought = new LongAdder();
  private final LongAdder boughtNanos = new LongAdder();

  public CheckoutMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /**
   * Returns the number and the total duration of the successful requests that {@link #buying} and
   * {@link #creating} have measured.
   */
  public NodeDetails.Purchases successful() {
    return new NodeDetails.Purchases(bought.sum(), boughtNanos.sum() / 1e6);
  }

  /** A request handler that also reports whether the checkout has to wait in a queue. */
  @FunctionalInterface
  public interface Step {
    /** Sends a response with status 200, and returns whether the checkout is waiting in a queue. */
    boolean handle(ServerRequest request, ServerResponse response) throws Exception;
  }

  /**
   * Wraps the handler that creates checkouts, like {@link #buying}. A checkout that joins a queue
   * has reserved nothing, so it is counted under the separate outcome {@code waiting}.
   */
  public Handler creating(Step create) {
    return timed("create", create, counter("create", "waiting"), true);
  }

  /**
   * Like {@link #measured}, but also adds each success to the figures of {@link #successful}. It is
   * meant for a step that every buyer has to wait for.
   */
  public Handler buying(String step, Handler handler) {
    return timed(step, neverWaiting(handler), null, true);
  }

  /**
   * Wraps a handler so that its requests are counted by outcome, and timed. Refusals (status 409)
   * are timed too, because a confirm that is too slow misses its checkout's deadline and is
   * refused.
   */
  public Handler measured(String step, Handler handler) {
    return timed(step, neverWaiting(handler), null, false);
  }

  private static Step neverWaiting(Handler handler) {
    return (request, response) -> {
      handler.handle(request, response);
      return false;
    };
  }

  private Handler timed(String step, Step handler, @Nullable Counter waiting, boolean buying) {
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
      Counter outcome = refused;
      try {
        outcome = handler.handle(request, response) ? requireNonNull(waiting) : ok;
        status = 200;
      } catch (RuntimeException e) {
        status = FailureStatus.of(e);
        throw e;
      } finally {
        if (status == 200 || status == 409) {
          long nanos = System.nanoTime() - begun;
          decided.record(nanos, NANOSECONDS);
          if (buying && status == 200) {
            boughtNanos.add(nanos);
            bought.increment();
          }
          outcome.increment();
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
