package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.net.URI;
import java.net.URISyntaxException;

/**
 * The settings in the section {@code tracing}: where front ends send their OpenTelemetry spans.
 *
 * @param endpoint the URL at which a collector accepts traces (OTLP over HTTP), or an empty string
 *     if tracing is off
 * @param samplePercent the percentage of requests that get a span, among those that arrive without
 *     a trace context
 */
public record TracingSettings(String endpoint, int samplePercent) {
  public TracingSettings {
    require(
        endpoint.isEmpty() || isHttpUrl(endpoint),
        "tracing.endpoint must be a URL without a password, such as"
            + " http://127.0.0.1:4318/v1/traces");
    require(
        samplePercent >= 0 && samplePercent <= 100, "tracing.sample-percent must be from 0 to 100");
  }

  private static boolean isHttpUrl(String text) {
    try {
      URI url = new URI(text);
      return url.getHost() != null
          && url.getUserInfo() == null
          && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()));
    } catch (URISyntaxException _) {
      return false;
    }
  }

  public boolean enabled() {
    return !endpoint.isEmpty();
  }
}
