package toystore.frontend;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.Leaders;
import toystore.frontend.purchase.PurchaseMetrics;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.node.Node;
import toystore.node.cache.ProductCache;
import toystore.node.overload.Entrance;
import toystore.node.rpc.LeaderClient;

/**
 * Builds the status report of a front end: whether it is ready or busy, the state of its cache, and
 * the totals of its successful purchases.
 */
record FrontendStatus(
    Node node,
    LeaderClient orders,
    PurchaseReadiness readiness,
    BusyState busy,
    PurchaseMetrics purchases,
    @Nullable ProductCache cache)
    implements Supplier<NodeStatus> {

  static FrontendStatus start(
      Node node, Entrance entrance, Leaders leaders, @Nullable ProductCache cache) {
    PurchaseReadiness readiness =
        node.onStop(
            "readiness",
            new PurchaseReadiness(leaders.catalog(), leaders.orders(), entrance::isBusy));
    BusyState busy = new BusyState(entrance, readiness::ready);
    busy.registerMetrics(node.metrics());
    return new FrontendStatus(
        node, leaders.orders(), readiness, busy, new PurchaseMetrics(node.metrics()), cache);
  }

  boolean isReady() {
    return readiness.ready();
  }

  @Override
  public NodeStatus get() {
    return NodeStatus.withoutLog(
            node.name(),
            "frontend",
            readiness.state(),
            node.config().cluster(),
            orders.leader(),
            ProcessHandle.current().pid(),
            node.uptimeSeconds(),
            System.currentTimeMillis())
        .withDetails(
            new NodeDetails(
                null,
                null,
                null,
                null,
                null,
                cache == null ? null : cache.describe(node.config().cache().size()),
                null,
                purchases.successful(),
                busy.describe(),
                null,
                null));
  }
}
