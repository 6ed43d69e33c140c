package toystore.toyctl.cluster.origin;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.HoldStatus;
import toystore.internal.message.OrderHistory;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Asks all order replicas and the catalog how one order was placed and replicated. */
public final class OrderOriginReader {
  private final StoreConfig config;
  private final NodeClient client;

  public OrderOriginReader(StoreConfig config, NodeClient client) {
    this.config = config;
    this.client = client;
  }

  /**
   * Reads the origin of an order.
   *
   * @return the origin, or empty if no replica that answered has the order
   */
  public Optional<OrderOrigin> read(long number, Deadline deadline) throws InterruptedException {
    Map<Node, Optional<OrderHistory>> answers =
        ParallelTasks.forEach(
            config.nodes(Role.ORDER),
            node ->
                ask(node, OrderCalls.HISTORY.with(new OrderCalls.OrderNumber(number)), deadline));
    List<OrderHistory> known = answers.values().stream().flatMap(Optional::stream).toList();
    LoggedOrder order =
        known.stream().map(OrderHistory::order).filter(Objects::nonNull).findFirst().orElse(null);
    if (order == null) {
      return Optional.empty();
    }
    return Optional.of(
        new OrderOrigin(
            order,
            known.stream()
                .map(OrderHistory::leader)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null),
            known.stream()
                .map(OrderHistory::term)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null),
            hold(CheckoutIds.inCatalog(order.holdId()), deadline),
            answers.entrySet().stream()
                .map(entry -> OrderOrigin.Replica.of(entry.getKey().name(), entry.getValue()))
                .toList(),
            null,
            List.of(),
            null));
  }

  /** The state of a hold, or null if no catalog leader answers. */
  private @Nullable HoldStatus hold(UUID holdId, Deadline deadline) throws InterruptedException {
    for (Node node : config.nodes(Role.CATALOG)) {
      Optional<HoldStatus> status =
          ask(node, CatalogCalls.HOLD_STATUS.with(new CatalogCalls.HoldId(holdId)), deadline);
      if (status.isPresent()) {
        return status.get();
      }
    }
    return null;
  }

  /** The answer of one node, or empty if the node does not answer or refuses the request. */
  private <T> Optional<T> ask(Node node, CallRequest<?, T> request, Deadline deadline)
      throws InterruptedException {
    try {
      return Optional.of(client.ask(node, request, deadline.timeLimit()));
    } catch (IOException _) {
      // The failure is not lost: the resulting OrderOrigin shows which answers are missing.
      return Optional.empty();
    }
  }
}
