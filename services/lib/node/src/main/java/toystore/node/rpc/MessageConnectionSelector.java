package toystore.node.rpc;

import io.helidon.common.buffers.BufferData;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.util.Set;
import toystore.internal.message.MessageFrames;

/**
 * Lets one port accept connections for HTTP and connections for messages of other nodes ({@link
 * MessageFrames}). Platform threads serve the connections for messages.
 *
 * <p>Connections for messages are few and long-lived, and each purchase uses three of them. When a
 * virtual thread waits for a request, for the Raft log or for another node, a poller thread and a
 * carrier thread must run before the virtual thread continues. The kernel wakes a platform thread
 * directly. There can be thousands of HTTP connections, so virtual threads serve them.
 */
public final class MessageConnectionSelector implements ServerConnectionSelector {
  private final ServerConnectionSelector http;
  private final CallServer messages;
  private final PlatformThreads threads = new PlatformThreads();

  /**
   * Creates a selector for one listener.
   *
   * @param http handles the connections that do not carry messages
   * @param messages answers the messages
   */
  public MessageConnectionSelector(ServerConnectionSelector http, CallServer messages) {
    this.http = http;
    this.messages = messages;
  }

  @Override
  public int bytesToIdentifyConnection() {
    return http.bytesToIdentifyConnection();
  }

  @Override
  public Support supports(BufferData data) {
    return http.supports(data);
  }

  @Override
  public Set<String> supportedApplicationProtocols() {
    return http.supportedApplicationProtocols();
  }

  @Override
  public ServerConnection connection(ConnectionContext context) {
    return new IncomingConnection(context, http.connection(context), messages, threads);
  }
}
