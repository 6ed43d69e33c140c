package toystore.frontend.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.helidon.webserver.http.Handler;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import toystore.internal.http.ApiException;
import toystore.node.metrics.TimerBuckets;

/**
 * Records the duration of queries for products, pools and orders, labelled by the kind of query and
 * its outcome.
 */
public record ReadMetrics(MeterRegistry registry) {
  public Handler measured(String kind, Handler handler) {
    Timer ok = timer(kind, "ok");
    Timer notFound = timer(kind, "not_found");
    Timer badRequest = timer(kind, "bad_request");
    Timer unavailable = timer(kind, "unavailable");
    return (request, response) -> {
      long begun = System.nanoTime();
      Timer outcome = unavailable;
      try {
        handler.handle(request, response);
        outcome = ok;
      } catch (ApiException e) {
        if (e.status() < 500) {
          outcome = e.status() == 404 || e.status() == 410 ? notFound : badRequest;
        }
        throw e;
      } finally {
        outcome.record(System.nanoTime() - begun, NANOSECONDS);
      }
    };
  }

  private Timer timer(String kind, String outcome) {
    return TimerBuckets.ROUTE.timer(
        registry,
        "toystore.reads.seconds",
        "Time of queries for products and orders.",
        "kind",
        kind,
        "outcome",
        outcome);
  }
}
