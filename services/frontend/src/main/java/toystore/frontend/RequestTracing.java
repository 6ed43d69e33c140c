package toystore.frontend;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerResponse;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiPaths;
import toystore.node.http.NodeRoutes;
import toystore.settings.StoreConfig;
import toystore.settings.TracingSettings;

/**
 * Records an OpenTelemetry span for each request, as a child of the client's span (W3C Trace
 * Context). A background thread sends the spans to a collector. If the collector is slow or down,
 * spans are dropped, and no request waits.
 */
final class RequestTracing implements NodeRoutes.Observer, AutoCloseable {
  private static final Duration SEND_INTERVAL = Duration.ofSeconds(1);
  private static final long CLOSE_SECONDS = 2;
  private static final HeaderName REQUEST_ID = HeaderNames.create(ApiPaths.REQUEST_ID);
  private static final TextMapGetter<Headers> FIELDS = new ContextFields();

  private final SdkTracerProvider provider;
  private final Tracer tracer;

  RequestTracing(StoreConfig config, String node) throws GeneralSecurityException {
    TracingSettings settings = config.tracing();
    this.provider =
        SdkTracerProvider.builder()
            .addResource(
                Resource.builder()
                    .put("service.name", config.cluster())
                    .put("service.instance.id", node)
                    .build())
            .setSampler(
                Sampler.parentBased(Sampler.traceIdRatioBased(settings.samplePercent() / 100.0)))
            .addSpanProcessor(
                BatchSpanProcessor.builder(exporter(settings.endpoint()))
                    .setScheduleDelay(SEND_INTERVAL)
                    .build())
            .build();
    this.tracer = provider.get("toystore");
  }

  /**
   * Creates an exporter that trusts the JDK's certificate authorities. This must be set explicitly,
   * because a node by default trusts only the certificate authority of its own store.
   */
  private static OtlpHttpSpanExporter exporter(String endpoint) throws GeneralSecurityException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init((KeyStore) null);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return OtlpHttpSpanExporter.builder()
        .setEndpoint(endpoint)
        .setSslContext(tls, (X509TrustManager) trust.getTrustManagers()[0])
        .build();
  }

  @Override
  public Handler observe(String route, Handler handler) {
    return (request, response) -> {
      String method = request.prologue().method().text();
      Span span =
          tracer
              .spanBuilder(method + " " + route)
              .setParent(
                  W3CTraceContextPropagator.getInstance()
                      .extract(Context.root(), request.headers(), FIELDS))
              .setSpanKind(SpanKind.SERVER)
              .setAttribute("http.request.method", method)
              .setAttribute("http.route", route)
              .startSpan();
      // Helidon calls this listener even if the handler throws and an error handler sends the
      // response.
      response.whenSent(() -> end(span, response));
      handler.handle(request, response);
    };
  }

  private static void end(Span span, ServerResponse response) {
    int status = response.status().code();
    span.setAttribute("http.response.status_code", status);
    response
        .headers()
        .value(REQUEST_ID)
        .ifPresent(id -> span.setAttribute("toystore.request.id", id));
    if (status >= 500) {
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }

  /** Sends the remaining spans, and waits at most two seconds for that. */
  @Override
  public void close() {
    provider.shutdown().join(CLOSE_SECONDS, TimeUnit.SECONDS);
  }

  /** Reads the header fields that contain the trace context. */
  private static final class ContextFields implements TextMapGetter<Headers> {
    @Override
    @SuppressWarnings("deprecation") // the interface still requires this method
    public Iterable<String> keys(Headers headers) {
      return W3CTraceContextPropagator.getInstance().fields();
    }

    @Override
    public @Nullable String get(@Nullable Headers headers, String name) {
      return headers == null ? null : headers.value(HeaderNames.create(name)).orElse(null);
    }
  }
}
