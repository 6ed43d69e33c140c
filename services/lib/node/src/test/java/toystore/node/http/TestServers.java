package toystore.node.http;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.settings.StoreConfig;

/** Starts the servers of tests, whose status is always ready. */
public final class TestServers {
  private TestServers() {}

  public static NodeServer start(StoreConfig config, String node, NodeRoutes routes) {
    return NodeServer.start(
        config,
        config.node(node),
        routes,
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
        () -> NodeServerTest.status("ready"));
  }

  /** A message that any node may send, whose request and answer are texts. */
  public static Call<String, String> textMessage(String path) {
    return Call.message(path, String.class, String.class, PeerRole.ORDER)
        .onlyFor(PeerRole.values());
  }
}
