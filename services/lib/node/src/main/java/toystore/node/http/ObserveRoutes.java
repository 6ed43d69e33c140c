package toystore.node.http;

import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.NodeStatus;
import toystore.node.access.Access;

/** The routes of the observe listener: the metrics of the node for Prometheus, and its health. */
final class ObserveRoutes {
  private final PrometheusRegistry metrics;
  private final Supplier<NodeStatus> status;
  private final ExpositionFormats formats = ExpositionFormats.init();

  private ObserveRoutes(PrometheusRegistry metrics, Supplier<NodeStatus> status) {
    this.metrics = metrics;
    this.status = status;
  }

  /**
   * Adds the routes for metrics and health to {@code own}, and returns {@code own}.
   *
   * @param own the routes that the node has already registered for its observe listener
   */
  static NodeRoutes of(
      NodeRoutes own, PrometheusMeterRegistry metrics, Supplier<NodeStatus> status) {
    ObserveRoutes routes = new ObserveRoutes(metrics.getPrometheusRegistry(), status);
    return own.get(Access.MONITOR, ApiPaths.METRICS, routes::metrics)
        .get(Access.MONITOR, ApiPaths.HEALTH, routes::health);
  }

  /**
   * Sends the metrics in the OpenMetrics format if the client accepts it, as Prometheus does.
   * Otherwise sends them in the older text format, which clients that prefer Protocol Buffers can
   * also read. Only OpenMetrics contains exemplars.
   */
  private void metrics(ServerRequest request, ServerResponse response) throws IOException {
    String accept = String.join(",", request.headers().all(HeaderNames.ACCEPT, List::of));
    ExpositionFormatWriter writer = formats.getOpenMetricsTextFormatWriter();
    if (!writer.accepts(accept)) {
      writer = formats.getPrometheusTextFormatWriter();
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    writer.write(body, metrics.scrape());
    ApiResponses.send(
        request,
        response,
        200,
        HeaderValues.create(HeaderNames.CONTENT_TYPE, writer.getContentType()),
        body.toByteArray());
  }

  private void health(ServerRequest request, ServerResponse response) throws IOException {
    NodeStatus now = status.get();
    ApiResponses.send(
        request,
        response,
        now.ready() ? 200 : 503,
        HeaderValues.CONTENT_TYPE_JSON,
        Json.toJson(Map.of("status", now.ready() ? "UP" : "DOWN", "state", now.state())));
  }
}
