package toystore.node.http;

import io.helidon.webserver.http.Handler;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import toystore.node.metrics.DurationHistogram;
import toystore.node.metrics.DurationMetric;
import toystore.node.metrics.Meters;

/**
 * Counts HTTP requests and measures their duration. The label {@code route} contains the template
 * of a path, for example {@code /products/{name}}, so that the number of its values is bounded.
 */
final class HttpMetrics {
  private static final int FIRST_CLASS = 2;
  private static final int LAST_CLASS = 5;

  private final MeterRegistry registry;
  private final DurationMetric durations;
  private final Map<String, Route> routes = new HashMap<>();

  HttpMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.durations =
        DurationMetric.register(
            registry,
            "toystore_http_request_seconds",
            "Time from the head of an HTTP request to the end of its response.",
            DurationMetric.Range.ROUTE,
            "method",
            "route");
  }

  /** The metrics of one method and route. */
  final class Route {
    private final DurationHistogram duration;
    private final Counter[] responses = new Counter[LAST_CLASS + 1];

    private Route(String method, String route) {
      this.duration = durations.histogram(method, route);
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
    }

    /** Records a response that has just been sent. */
    void record(int status, long begunNanos) {
      duration.record(System.nanoTime() - begunNanos);
      responses[Math.clamp(status / 100, FIRST_CLASS, LAST_CLASS)].increment();
    }
  }

  Route of(String method, String route) {
    return routes.computeIfAbsent(method + " " + route, _ -> new Route(method, route));
  }

  Handler measured(String method, String route, Handler handler) {
    Route metrics = of(method, route);
    return (request, response) -> {
      long begun = System.nanoTime();
      // Helidon also calls this listener after an error, whose response another handler sends.
      response.whenSent(() -> metrics.record(response.status().code(), begun));
      handler.handle(request, response);
    };
  }
}
