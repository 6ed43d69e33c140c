package toystore.lab.faults;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy between one node and one port of another node. The proxy applies the conditions of
 * both directions to all connections. The proxy closes a connection only after one of the nodes has
 * closed it. If the proxy drops all data that flow to a node, it also hides from this node that the
 * connection was closed.
 *
 * <p>Proxies need no root, but a refused connection appears as a reset. On Ratis, a contested first
 * election can spread the proxy addresses of one member to the others. A cut of that member then
 * separates them too.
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
          // A possible reason is that no file descriptor is left. The connecting node has to wait.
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
