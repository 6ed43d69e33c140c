package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import toystore.runtime.call.HostLookup;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;

/** Determines which ports a node needs, and whether these ports are free. */
public final class NodePorts {
  private static final long LOOK_UP_MS = 1_000;

  private NodePorts() {}

  /** Throws an exception if a port that the nodes need is in use. */
  public static void requireFree(StoreConfig config, List<Node> nodes) {
    List<String> taken = taken(config, nodes);
    if (!taken.isEmpty()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "port in use",
          String.join(", ", taken) + "; nothing was started",
          "toyctl --port-base " + (config.portBase() + 1000) + " --data OTHER_DIRECTORY up");
    }
  }

  /** Describes the ports that these nodes need and that are already in use. */
  public static List<String> taken(StoreConfig config, List<Node> nodes) {
    List<String> taken = new ArrayList<>();
    for (Node node : nodes) {
      for (int port : of(config, node)) {
        if (!free(node.host(), port)) {
          taken.add(node.address(port) + " (" + node.name() + ")");
        }
      }
    }
    return taken;
  }

  /**
   * Returns the ports of a node: its HTTP port, its observe port (which serves its metrics), and
   * its Raft port if the node is a replica.
   */
  private static List<Integer> of(StoreConfig config, Node node) {
    return node.role() == Role.FRONTEND
        ? List.of(config.httpPort(node), config.observePort(node))
        : List.of(config.httpPort(node), config.raftPort(node), config.observePort(node));
  }

  /**
   * Returns the settings with a random port base at which all ports of the nodes are free. The
   * ports are below the range that operating systems use for outgoing connections, and above the
   * range that this project's tests reserve.
   */
  public static StoreConfig withFreePorts(StoreConfig config) {
    while (true) {
      int base = ThreadLocalRandom.current().nextInt(24_000, 32_000);
      StoreConfig moved = config.withPortBase(base);
      if (taken(moved, moved.nodes()).isEmpty()) {
        return moved;
      }
    }
  }

  private static boolean free(String host, int port) {
    // Only bind the socket, and do not listen on it. If another thread is starting a process, that
    // process briefly inherits a copy of the socket. A listening copy would keep the port busy
    // after this check.
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      // Nodes also set SO_REUSEADDR, so old connections in state TIME_WAIT do not block a port.
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host, port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Whether a process listens on the HTTP port of the node. This check takes very little CPU time,
   * which is scarce while several JVMs start.
   */
  static boolean listens(StoreConfig config, Node node, Duration limit) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      int limitMs = (int) limit.toMillis();
      InetAddress address = new HostLookup(node.host()).address(limitMs);
      socket.connect(new InetSocketAddress(address, config.httpPort(node)), limitMs);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** The nodes whose addresses belong to this host. All hosts are looked up at the same time. */
  public static List<Node> local(List<Node> nodes) throws InterruptedException {
    Map<Node, Boolean> local = ParallelTasks.forEach(nodes, NodePorts::isLocal);
    return nodes.stream().filter(node -> Boolean.TRUE.equals(local.get(node))).toList();
  }

  /**
   * Whether the address of the node belongs to this host. A host whose address cannot be looked up
   * in time counts as another host.
   */
  public static boolean isLocal(Node node) {
    try {
      InetAddress address = new HostLookup(node.host()).address(LOOK_UP_MS);
      return address.isAnyLocalAddress()
          || address.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException _) {
      return false;
    }
  }
}
