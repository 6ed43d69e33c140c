package toystore.frontend.leader;

import java.time.Duration;
import toystore.node.Node;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.runtime.call.SocketNodeCaller;
import toystore.settings.Role;

/**
 * A front end's connections to the other nodes, and its clients for the order leader and the
 * catalog leader.
 */
public record Leaders(SocketNodeCaller caller, LeaderClient orders, LeaderClient catalog) {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(300);

  public static Leaders connect(Node node) {
    SocketNodeCaller caller = node.onStop("caller", node.newCaller(CONNECT_TIMEOUT));
    LeaderMetrics metrics = new LeaderMetrics(node::config, node.metrics());
    LeaderClient orders = LeaderClient.of(caller, node::config, Role.ORDER, metrics);
    metrics.registerLeaderGauge(orders, node.metrics());
    LeaderClient catalog = LeaderClient.of(caller, node::config, Role.CATALOG, LeaderObserver.NONE);
    return new Leaders(caller, orders, catalog);
  }
}
