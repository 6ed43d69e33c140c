package toystore.toyctl.cluster.status;

import org.jspecify.annotations.Nullable;

/**
 * Prometheus or Grafana on this host.
 *
 * @param url the address of the service, or null if it does not run
 * @param problem why the service does not run and what to do, or null if it runs
 */
public record MonitoringService(String name, @Nullable String url, @Nullable String problem) {
  /** The service in one line. */
  public String line() {
    return name + ": " + (url == null ? problem : url);
  }
}
