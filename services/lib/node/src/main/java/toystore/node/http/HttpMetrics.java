package toystore.node.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.helidon.webserver.http.Handler;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;

/**
 * Counts HTTP requests and measures their duration. The label {@code route} contains the template
 * of a path, for example {@code /products/{name}}, so that the number of its values is bounded.
 */
record HttpMetrics(MeterRegistry registry) {
  private static final int FIRST_CLASS = 2;
  private static final int LAST_CLASS = 5;

  Handler measured(String method, String route, Handler handler) {
    Timer duration =
        TimerBuckets.ROUTE.timer(
            registry,
            "toystore.http.request.seconds",
            "Time from the head of an HTTP request to the end of its response.",
            "method",
            method,
            "route",
            route);
    Counter[] responses = new Counter[LAST_CLASS + 1];
    for (int i = FIRST_CLASS; i <= LAST_CLASS; i++) {
      responses[i] =
          Meters.counter(
              registry,
              "toystore.http.responses",
              "HTTP responses by the first digit of their status.",
              "method",
              method,
              "route",
              route,
              "status",
              i + "xx");
    }
    return (request, response) -> {
      long begun = System.nanoTime();
      // Failed requests are measured too: Helidon also runs this callback when the error handler
      // has sent the response.
      response.whenSent(() -> {
        duration.record(System.nanoTime() - begun, NANOSECONDS);
        responses[Math.clamp(response.status().code() / 100, FIRST_CLASS, LAST_CLASS)].increment();
      });
      handler.handle(request, response);
    };
  }
}
