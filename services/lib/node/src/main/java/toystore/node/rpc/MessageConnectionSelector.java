package toystore.node.rpc;

import io.helidon.common.buffers.BufferData;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.util.Set;
import toystore.internal.message.MessageFrames;

/**
 * Lets one port accept both HTTP connections and connections that carry the binary messages of
 * other nodes ({@link MessageFrames}).
 *
 * <p>Platform threads serve the message connections, because they wake up faster. The kernel wakes
 * a platform thread directly. A virtual thread that has waited for a request, for the Raft log or
 * for another node continues only after a poller thread and a carrier thread have run. This delay
 * matters, because each purchase passes through three message connections. These connections are
 * few and long-lived, so each can have a platform thread. There can be thousands of HTTP
 * connections, so virtual threads serve those.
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
