package toystore.lab.faults;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy through which one node connects to one port of another node, the target. The proxy
 * applies the {@link LinkConditions} of both directions to all its connections. It closes a
 * connection only after one of the two nodes has closed it. While the traffic towards a node is
 * cut, that node also does not learn that its peer has closed the connection.
 *
 * <p>Proxies need no root privileges, but they have two limitations:
 *
 * <ul>
 *   <li>If the target refuses a connection, the connecting node sees a reset instead of a refusal.
 *   <li>Each replica is configured with its own proxy addresses for the other replicas of its
 *       group. With the Raft engine Apache Ratis, the whole group can adopt the addresses of one
 *       replica if several candidates compete in the first election. All replicas then use the
 *       proxies of that replica. So cutting it off also separates the other replicas from each
 *       other.
 * </ul>
 */
final class FaultyProxy implements AutoCloseable {
  private static final int BACKLOG = 256;

  private final InetSocketAddress target;
  private final LinkDirection requests;
  private final LinkDirection responses;
  private final AddressRewrite rewrite;
  private final ServerSocket listener;
  private final Set<ProxyConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Opens a proxy.
   *
   * @param address the address at which the proxy listens
   * @param target the address to which the proxy connects
   * @param requests the direction from the connecting node to the target
   * @param responses the direction from the target to the connecting node
   * @param rewrite the address to replace in the bytes that the connecting node sends, and its
   *     replacement
   */
  FaultyProxy(
      InetSocketAddress address,
      InetSocketAddress target,
      LinkDirection requests,
      LinkDirection responses,
      AddressRewrite rewrite)
      throws IOException {
    this.target = target;
    this.requests = requests;
    this.responses = responses;
    this.rewrite = rewrite;
    this.listener = new ServerSocket();
    try {
      listener.setReuseAddress(true);
      listener.bind(address, BACKLOG);
    } catch (IOException e) {
      listener.close();
      throw new IOException("no proxy can listen at " + address + ": " + e.getMessage(), e);
    }
    Thread.ofVirtual().name("proxy " + address).start(this::accept);
  }

  private void accept() {
    while (!closed) {
      try {
        Socket client = listener.accept();
        ProxyConnection connection =
            new ProxyConnection(client, target, requests, responses, rewrite, connections::remove);
        connections.add(connection);
        Thread.ofVirtual().name("proxy connection").start(connection);
      } catch (IOException e) {
        if (!closed) {
          // For example, this process may have run out of file descriptors. The connecting node
          // then waits until a later accept succeeds.
          System.getLogger(FaultyProxy.class.getName())
              .log(System.Logger.Level.WARNING, "cannot accept a connection", e);
        }
      }
    }
  }

  /** Resets all connections, like a firewall that loses its connection table. */
  void reset() {
    connections.forEach(ProxyConnection::reset);
  }

  @Override
  public void close() throws IOException {
    closed = true;
    listener.close();
    reset();
  }
}
