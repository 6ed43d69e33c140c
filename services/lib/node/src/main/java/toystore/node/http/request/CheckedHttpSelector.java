package toystore.node.http.request;

import io.helidon.common.buffers.BufferData;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.util.Set;
import toystore.node.overload.ClientConnections;
import toystore.settings.StoreConfig;

/**
 * Lets Helidon serve the HTTP connections of a listener, but first checks and normalises each
 * request. Without this step, Helidon 4.5 refuses HTTP/1.0, chunk extensions and trailer fields,
 * and ignores the letter case of methods. After {@code Expect: 100-continue}, it also treats an
 * unread body as the next request.
 */
public final class CheckedHttpSelector implements ServerConnectionSelector {
  private final KnownHosts hosts;
  private final ClientConnections clients;
  private final ServerConnectionSelector helidon =
      Http1ConnectionSelector.builder().config(config()).build();

  /**
   * @param clients limits the connections of each client
   */
  public CheckedHttpSelector(StoreConfig store, ClientConnections clients) {
    this.hosts = new KnownHosts(store);
    this.clients = clients;
  }

  /**
   * Returns the configuration of Helidon's HTTP/1.1 parser. It switches off the checks that {@link
   * RequestHead} has already made.
   */
  private static Http1Config config() {
    return Http1Config.builder()
        .name("http_1_1")
        .sendKeepAliveHeader(false)
        .maxPrologueLength(2 * HeadScanner.MAX_LINE)
        .maxHeadersSize(2 * HeadScanner.MAX_FIELDS)
        .validatePath(false)
        .validatePrologue(false)
        .validateRequestHeaders(false)
        // Send "100 Continue" at once. Otherwise, if a route does not read the body, Helidon would
        // neither read nor skip that body.
        .continueImmediately(true)
        .log(log -> log.sendLog(false).receiveLog(false))
        .build();
  }

  @Override
  public int bytesToIdentifyConnection() {
    return 0;
  }

  @Override
  public Support supports(BufferData data) {
    return Support.SUPPORTED;
  }

  @Override
  public Set<String> supportedApplicationProtocols() {
    return helidon.supportedApplicationProtocols();
  }

  @Override
  public ServerConnection connection(ConnectionContext context) {
    return new CheckedConnection(context, helidon, clients, hosts);
  }
}
