package toystore.lab.faults;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * A network of TCP proxies between the nodes of a store on one host. An experiment can cut, delay
 * or disturb the traffic in each direction between two nodes. A store can have at most nine nodes.
 *
 * <p>The nodes are numbered from 1. The node with the number A reaches the node with the number B
 * through a proxy at the loopback address 127.A.B.9. {@link #addressesFor} returns the addresses
 * that the settings of a node must contain.
 *
 * <p>On macOS, the only loopback address is 127.0.0.1. There, each pair of nodes gets its own ports
 * instead of its own address. Other programs may already be using these ports.
 *
 * <p>All connections between nodes pass through the proxies, because a node reaches its peers only
 * at the addresses in its own settings.
 */
public final class FaultyNetwork implements AutoCloseable {
  /**
   * The largest number of nodes. Each node's number is then a single digit, so all proxy addresses
   * have the same length, as {@link AddressRewrite} requires.
   */
  private static final int MAX_NODES = 9;

  private final StoreConfig config;
  private final long seed;
  private final boolean ownAddresses;
  private final Map<String, Map<String, LinkDirection>> directions = new HashMap<>();
  private final List<FaultyProxy> proxies = new ArrayList<>();

  private FaultyNetwork(StoreConfig config, long seed, boolean ownAddresses) {
    this.config = config;
    this.seed = seed;
    this.ownAddresses = ownAddresses;
  }

  /**
   * Opens the proxies between all nodes.
   *
   * @param config the settings with the real addresses of the nodes, all of which are on this host
   * @param seed the seed for jitter and packet loss
   */
  public static FaultyNetwork between(StoreConfig config, long seed) throws IOException {
    return between(config, seed, hasMultipleLoopbackAddresses());
  }

  static FaultyNetwork between(StoreConfig config, long seed, boolean ownAddresses)
      throws IOException {
    FaultyNetwork network = new FaultyNetwork(config, seed, ownAddresses);
    try {
      network.open();
      return network;
    } catch (IOException e) {
      network.closeAfter(e);
      throw e;
    }
  }

  static boolean hasMultipleLoopbackAddresses() {
    try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.ofLiteral("127.1.2.9"))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void open() throws IOException {
    List<Node> nodes = config.nodes();
    if (nodes.size() > MAX_NODES) {
      throw new IllegalArgumentException("a network can have at most " + MAX_NODES + " nodes");
    }
    for (Node from : nodes) {
      Map<String, LinkDirection> fromHere = new HashMap<>();
      directions.put(from.name(), fromHere);
      for (Node to : nodes) {
        fromHere.put(
            to.name(),
            new LinkDirection(
                seed * 31 + number(from) * 100L + number(to), from.role() == to.role()));
      }
    }
    for (Node from : nodes) {
      for (Node to : nodes) {
        if (connects(from, to)) {
          openProxy(from, to, config::httpPort);
          if (from.role() == to.role()) {
            openProxy(from, to, config::raftPort);
          }
        }
      }
    }
  }

  /** Returns whether the node {@code from} ever opens connections to the node {@code to}. */
  private static boolean connects(Node from, Node to) {
    return !from.equals(to) && (to.role() != Role.FRONTEND || from.role() == Role.CATALOG);
  }

  private void openProxy(Node from, Node to, ToIntFunction<Node> port) throws IOException {
    Node proxy = proxy(from, to);
    proxies.add(
        new FaultyProxy(
            new InetSocketAddress(proxy.host(), port.applyAsInt(proxy)),
            new InetSocketAddress(to.host(), port.applyAsInt(to)),
            direction(from.name(), to.name()),
            direction(to.name(), from.name()),
            addressRewrite(from, to)));
  }

  /**
   * Returns the address replacement for the bytes that {@code from} sends to {@code to}. Only the
   * traffic from a front end to the catalog needs a replacement.
   *
   * <p>A front end sends its own address to the catalog, and the catalog sends cache invalidations
   * to that address. These invalidations must also pass through a proxy. So the front end's address
   * is replaced with that of the proxy, which has the same length.
   */
  private AddressRewrite addressRewrite(Node from, Node to) {
    if (from.role() != Role.FRONTEND || to.role() != Role.CATALOG) {
      return AddressRewrite.NONE;
    }
    Node proxy = proxy(to, from);
    return new AddressRewrite(
        from.address(config.httpPort(from)), proxy.address(config.httpPort(proxy)));
  }

  private int number(Node node) {
    return config.nodes().indexOf(node) + 1;
  }

  /**
   * Returns a copy of the node {@code to} that has the address of the proxy through which {@code
   * from} reaches it.
   */
  private Node proxy(Node from, Node to) {
    if (ownAddresses) {
      String host = "127." + number(from) + "." + number(to) + ".9";
      return new Node(to.name(), to.role(), to.id(), host, to.portOffset());
    }
    int[] unused =
        IntStream.range(0, 100)
            .filter(offset -> config.nodes().stream().noneMatch(one -> one.portOffset() == offset))
            .toArray();
    int pair = (number(from) - 1) * MAX_NODES + number(to);
    return new Node(to.name(), to.role(), to.id(), to.host(), unused[pair]);
  }

  private LinkDirection direction(String from, String to) {
    Map<String, LinkDirection> fromHere = directions.get(from);
    LinkDirection direction = fromHere == null ? null : fromHere.get(to);
    if (direction == null) {
      throw new IllegalArgumentException("there is no link from " + from + " to " + to);
    }
    return direction;
  }

  /** Returns all nodes, each with the address at which the given node must contact it. */
  public List<Node> addressesFor(String node) {
    Node self = config.node(node);
    return config.nodes().stream()
        .map(to -> connects(self, to) && to.role() != Role.FRONTEND ? proxy(self, to) : to)
        .toList();
  }

  /**
   * Sets the network conditions, such as a cut or a delay, for the bytes that {@code from} sends to
   * {@code to}.
   */
  public void set(String from, String to, LinkConditions conditions) {
    direction(from, to).set(conditions);
  }

  /** Restores normal conditions in all directions. */
  private void restore() {
    directions
        .values()
        .forEach(fromHere -> fromHere.values().forEach(to -> to.set(LinkConditions.NORMAL)));
  }

  private void closeAfter(IOException cause) {
    try {
      close();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  @Override
  public void close() throws IOException {
    for (FaultyProxy proxy : proxies) {
      proxy.close();
    }
    // Wake the proxy threads that are waiting for a cut to end. They then terminate, because their
    // connections are closed.
    restore();
  }
}
