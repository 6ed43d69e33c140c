package toystore.frontend.leader;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import toystore.node.Node;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.ClusterReader;
import toystore.runtime.cluster.StatusClient;

/**
 * What a front end reads without a leader: the status of each node, and orders from any replica.
 */
public record NodeReaders(ClusterReader statuses, OrderReader orders, RestoreReader restores) {
  /** How long each node may take to report its status. A page shows a failure within 2 s. */
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(800);

  /**
   * Creates the readers.
   *
   * @param busy whether this front end is busy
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
    // Reads that a replica answers late must not keep purchases from getting connections.
    NodeCaller own = node.onStop("caller of reads", caller.withOwnConnections());
    OrderReader orders =
        node.onStop(
            "order reads",
            new OrderReader(own, node::config, statuses::isSilent, leaders.orders()::leader));
    return new NodeReaders(statuses, orders, new RestoreReader(orders));
  }
}
