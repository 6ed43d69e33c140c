package toystore.node.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import toystore.node.access.ProxySocket;
import toystore.node.failure.StartRefusedException;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/** Finds the addresses of a node's listeners, and checks whether their ports are free. */
public final class ListenerAddresses {
  private ListenerAddresses() {}

  /** The addresses at which this process can reach its own listeners. */
  public static List<SocketAddress> of(StoreConfig config, Topology.Node node) {
    InetAddress listening = resolve(node.host());
    InetAddress address =
        listening.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : listening;
    List<SocketAddress> all = new ArrayList<>();
    all.add(new InetSocketAddress(address, config.httpPort(node)));
    all.add(new InetSocketAddress(address, config.observePort(node)));
    ProxySocket proxy = ProxySocket.of(config.security(), node);
    if (proxy != null) {
      all.add(proxy.address());
    }
    return all;
  }

  /**
   * Looks up the address of a host.
   *
   * @throws StartRefusedException if the host is unknown
   */
  public static InetAddress resolve(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new StartRefusedException("nodes: cannot resolve the host '" + host + "'", e);
    }
  }

  /**
   * Refuses a node that the nodes on other hosts could not reach, because the name of its host
   * resolves to a loopback address. For example, Debian maps a host's own name to 127.0.1.1. A node
   * is accepted if the settings explicitly give its host as {@code localhost} or as a loopback
   * address.
   *
   * @param address the address of the node's host
   * @throws StartRefusedException if the other hosts could not reach the node
   */
  public static void requireReachable(StoreConfig config, Topology.Node node, InetAddress address) {
    String host = node.host();
    if (!address.isLoopbackAddress()
        || host.equalsIgnoreCase("localhost")
        || host.equals(address.getHostAddress())
        || host.indexOf(':') >= 0
        || config.nodes().stream()
            .map(Topology.Node::host)
            .distinct()
            .filter(other -> !other.equals(host))
            .allMatch(ListenerAddresses::isLoopback)) {
      return;
    }
    throw new StartRefusedException(
        "nodes: the host '"
            + host
            + "' has the address "
            + address.getHostAddress()
            + ", which other hosts cannot reach; change the address of "
            + host
            + " in /etc/hosts of this host");
  }

  /**
   * Returns whether a host name resolves to a loopback address. A name that cannot be resolved is
   * assumed to belong to another computer.
   */
  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException _) {
      return false;
    }
  }

  /**
   * Checks that no process listens on a port. Without this check, Helidon's {@code start()} would
   * only log that the port is in use.
   *
   * @throws StartRefusedException if the port is in use
   */
  static void requireFree(InetAddress address, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address, port));
    } catch (IOException e) {
      throw new StartRefusedException(
          "port " + port + " on " + address.getHostAddress() + " is in use", e);
    }
  }
}
