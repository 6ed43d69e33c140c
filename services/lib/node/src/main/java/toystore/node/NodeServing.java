package toystore.node;

import static java.util.Objects.requireNonNull;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import toystore.internal.message.NodeStatus;
import toystore.node.failure.StartRefusedException;
import toystore.node.http.ListenerAddresses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.NodeServer;
import toystore.node.http.PortMonitor;
import toystore.node.http.RealRequests;
import toystore.settings.Role;
import toystore.settings.Topology;

/** Starts the listeners of a node, and adds the routes that every node of its role has. */
public final class NodeServing {
  private static final Duration LISTENER_CHECK_INTERVAL = Duration.ofSeconds(5);

  private final Node node;
  private final NodeChangesPoller poller;
  private final Path data;
  private volatile boolean listens;

  NodeServing(Node node, NodeChangesPoller poller, Path data) {
    this.node = node;
    this.poller = poller;
    this.data = data;
  }

  /**
   * Starts the listeners of this node. If a listener stops listening later, the node halts.
   *
   * @param status supplies the status of this node for responses to {@code /status} and {@code
   *     /health}
   * @throws StartRefusedException if a port is in use
   */
  public void serve(NodeRoutes routes, Supplier<NodeStatus> status) {
    Topology.Node self = node.self();
    RehearsalCopy rehearsalCopy = node.rehearsalCopy();
    PrometheusMeterRegistry metrics = node.metrics();
    if (self.role() == Role.FRONTEND) {
      // Before serving, ask the other hosts whether 'toyctl recover' has excluded this host from
      // the store. If so, this front end must not sell, not even briefly.
      poller.awaitFirstRound();
    } else if (rehearsalCopy != null) {
      rehearsalCopy.addTo(routes);
    }
    if (self.role() == Role.ORDER && !node.isCopy()) {
      new BackupMonitor(data).addTo(routes, metrics);
    }
    // A rehearsal warms up the JVM with simulated sales on a throwaway copy of the node, and pauses
    // while the real node serves requests. Only the real node needs to track its requests for this.
    // The copy tracks them too, so that the JIT compilers see the same code in both.
    routes.trackRequestsWith(
        rehearsalCopy == null
            ? new RealRequests(self.role(), System::nanoTime)
            : rehearsalCopy.realRequests());
    AtomicReference<Supplier<NodeStatus>> source = new AtomicReference<>(status);
    if (node.isCopy()) {
      node.onStop(
          "routes",
          () -> {
            routes.forgetHandlers();
            source.set(null);
            metrics.clear();
          });
    }
    NodeServer server =
        NodeServer.start(
            node.config(), self, routes, metrics, () -> requireNonNull(source.get()).get());
    node.onStop("server", server);
    listens = true;
    node.onStop(
        "port monitor",
        new PortMonitor(
            ListenerAddresses.of(node.config(), self),
            LISTENER_CHECK_INTERVAL,
            address -> node.ending().halt("nothing listens at " + address + " any more", null)));
  }

  /** Whether {@link #serve} has opened the ports. */
  public boolean listens() {
    return listens;
  }
}
