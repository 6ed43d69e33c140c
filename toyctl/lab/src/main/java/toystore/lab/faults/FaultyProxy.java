package toystore.lab.faults;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy between one node and one port of another node. It applies the {@link LinkConditions}
 * of both directions to all its connections. It closes a connection only after one of the two nodes
 * has closed it. While the direction towards a node is cut, that node also does not learn that its
 * peer has closed the connection.
 *
 * <p>Proxies need no root privileges, but they have two limitations:
 *
 * <ul>
 *   <li>If the target refuses a connection, the connecting node sees a reset instead of a refusal.
 *   <li>Each member of a group has different proxy addresses for its peers. With the Raft engine
 *       Apache Ratis, the other members can adopt the addresses of one member if several candidates
 *       compete in the first election. Cutting off that member then also separates the other
 *       members from each other.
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
