package toystore.node.http.request;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.common.socket.PeerInfo;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.ProxyProtocolData;
import io.helidon.webserver.Router;
import java.net.UnixDomainSocketAddress;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import toystore.node.heap.ConsumedBuffers;

/** The context of a connection whose requests Helidon reads from a {@link RequestSource}. */
final class CheckedConnectionContext implements ConnectionContext {
  private final ConnectionContext connection;
  private final DataReader reader;
  private final DataWriter writer;
  private final PeerInfo client;
  private final boolean secure;

  CheckedConnectionContext(
      ConnectionContext connection, RequestSource requests, DataWriter writer) {
    this.connection = connection;
    this.writer = writer;
    this.client = new RememberedPeer(connection.remotePeer());
    this.secure =
        connection.isSecure()
            || connection.listenerContext().config().bindAddress().orElse(null)
                instanceof UnixDomainSocketAddress;
    ConsumedBuffers consumed = new ConsumedBuffers();
    this.reader =
        DataReader.create(() -> {
          consumed.unlink(dataReader());
          return requests.get();
        });
  }

  @Override
  public DataReader dataReader() {
    return reader;
  }

  @Override
  public DataWriter dataWriter() {
    return writer;
  }

  @Override
  public ListenerContext listenerContext() {
    return connection.listenerContext();
  }

  @Override
  public ExecutorService executor() {
    return connection.executor();
  }

  @Override
  public Router router() {
    return connection.router();
  }

  @Override
  public Optional<ProxyProtocolData> proxyProtocolData() {
    return connection.proxyProtocolData();
  }

  @Override
  public HelidonSocket serverSocket() {
    return connection.serverSocket();
  }

  @Override
  public PeerInfo remotePeer() {
    return client;
  }

  @Override
  public PeerInfo localPeer() {
    return connection.localPeer();
  }

  /**
   * Returns true for an encrypted connection, and also for a connection at the Unix socket of the
   * reverse proxy. The routes assume that an insecure request means a store without certificates,
   * in which every client has all permissions. The clients of the proxy must not get these
   * permissions.
   */
  @Override
  public boolean isSecure() {
    return secure;
  }

  @Override
  public String socketId() {
    return connection.socketId();
  }

  @Override
  public String childSocketId() {
    return connection.childSocketId();
  }
}
