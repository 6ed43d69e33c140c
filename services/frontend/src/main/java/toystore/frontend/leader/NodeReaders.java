package toystore.frontend.leader;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import toystore.node.Node;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.ClusterReader;
import toystore.runtime.cluster.StatusClient;

/**
 * The parts of a front end that read from other nodes without needing a leader. They read the
 * status of each node, and read orders and restores from any order replica.
 */
public record NodeReaders(ClusterReader statuses, OrderReader orders, RestoreReader restores) {
  /**
   * How long each node may take to report its status. It is short enough for a web page to show a
   * node's failure within 2 s.
   */
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(800);

  /**
   * Creates the readers.
   *
   * @param busy returns whether this front end is under heavy load. Nodes then get more time to
   *     report their status
   */
  public static NodeReaders of(Node node, Leaders leaders, BooleanSupplier busy) {
    SocketNodeCaller caller = leaders.caller();

    ClusterReader statuses =
        new ClusterReader(
            node::config,
            StatusClient.over(node.config(), caller),
            node.name(),
            STATUS_TIMEOUT,
            busy,
            caller.patience());
    // Reads use their own connections, so that slow reads cannot occupy the connections that
    // purchases need.
    NodeCaller own = node.onStop("caller of reads", caller.withOwnConnections());
    OrderReader orders =
        node.onStop(
            "order reads",
            new OrderReader(own, node::config, statuses::isSilent, leaders.orders()::leader));
    return new NodeReaders(statuses, orders, new RestoreReader(orders));
  }
}
