package toystore.toyctl.cli.order;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import toystore.internal.http.ShortOrder;
import toystore.internal.stored.order.LoggedOrder;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.replicas.ReplicaOrders;
import toystore.toyctl.cluster.replicas.ReplicaOrdersReader;
import toystore.toyctl.cluster.replicas.SideBySide;

/**
 * {@code toyctl order list --replica NODE|all}
 *
 * @param after only orders with a higher number are listed; -1 lists from the first order
 */
record ReplicaListing(CommandContext context, long after, int limit) {
  private static final String ALL = "all";

  int print(String replica) throws InterruptedException {
    StoreConfig config = context.settings().load(OWN_PORTS);
    ReplicaOrdersReader reader =
        new ReplicaOrdersReader(
            context.clients().nodes(config),
            context.dataDirectory(),
            context::distribution,
            context.timeout());
    // For a replica that does not answer, the reader makes a temporary copy of its H2 file. Turn
    // Ctrl-C into an interrupt, so that the reader can still delete this copy.
    context.interruption().interruptThisThread();
    return replica.equals(ALL)
        ? printAll(reader, config.nodes(Role.ORDER).reversed())
        : printOne(reader, NamedNodes.one(context, config, replica));
  }

  private int printOne(ReplicaOrdersReader reader, Node node) throws InterruptedException {
    if (node.role() != Role.ORDER) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "--replica",
          node.name() + " is not an order replica, so it has no orders",
          context.invocation().corrected(node.name(), ALL));
    }
    ReplicaOrders found = reader.read(node, after, limit);
    List<ShortOrder> orders = found.orders().page().stream().map(LoggedOrder::order).toList();
    TextTable table = new TextTable("NUMBER", "NAME", "QUANTITY");
    orders.forEach(order -> table.row(order.number(), order.name(), order.quantity()));
    context
        .output()
        .rows(ShortOrder.class, orders, () -> table.render() + "\n\n" + found.summary());
    if (!orders.isEmpty()) {
      warnOfMoreOrders(node.name(), orders.getLast().number(), found.orders().count());
    }
    return ExitCode.OK;
  }

  private int printAll(ReplicaOrdersReader reader, List<Node> nodes) throws InterruptedException {
    List<ToyctlException> failures = new CopyOnWriteArrayList<>();
    List<ReplicaOrders> found = new ArrayList<>();
    ParallelTasks.forEach(
            nodes,
            node -> {
              try {
                return Optional.of(reader.read(node, after, limit));
              } catch (ToyctlException e) {
                failures.add(e);
                return Optional.<ReplicaOrders>empty();
              }
            })
        .values()
        .forEach(replica -> replica.ifPresent(found::add));
    SideBySide table = SideBySide.of(found, limit);
    if (!found.isEmpty()) {
      context.output().rows(SideBySide.Cell.class, table.cells(), table::text);
    }
    if (!table.numbers().isEmpty()) {
      warnOfMoreOrders(ALL, table.numbers().getLast(), table.count());
    }
    failures.stream().map(e -> e.what() + ": " + e.why()).sorted().forEach(context.output()::warn);
    if (table.hasDifference()) {
      context.output().warn("the replicas have different orders under the same number");
      context.output().hint("toyctl verify");
      return ExitCode.VERIFICATION_FAILED;
    }
    return failures.isEmpty() ? ExitCode.OK : ExitCode.STATE_UNKNOWN;
  }

  private void warnOfMoreOrders(String replica, long last, long count) {
    if (last < count - 1) {
      OrderCommand.warnOfMoreOrders(context, "toyctl order list --replica " + replica, last, limit);
    }
  }
}
