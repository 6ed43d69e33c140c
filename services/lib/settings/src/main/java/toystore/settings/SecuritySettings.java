package toystore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static toystore.settings.ConfigException.require;

import java.nio.file.Path;

/**
 * The settings in the section {@code security}.
 *
 * @param certificates the directory with the certificates of the nodes, or an empty string if the
 *     nodes do not encrypt their connections
 * @param anonymous what clients without a certificate and without an access token may do
 * @param requestsPerClient the number of requests that a front end accepts from each client in a
 *     second, or 0 for no limit
 * @param connectionsPerClient the number of connections that a front end accepts from each client
 *     at a time, or 0 for no limit
 * @param proxySockets the directory of the front ends' sockets for a proxy, or an empty string
 * @param proxyUser the only user who may connect to these sockets
 */
public record SecuritySettings(
    String certificates,
    Anonymous anonymous,
    int requestsPerClient,
    int connectionsPerClient,
    String proxySockets,
    String proxyUser) {
  /** The longest path of a socket that works on Linux and macOS, in bytes. */
  private static final int MAX_SOCKET_BYTES = 102;

  /** What a client may do that does not identify itself. */
  public enum Anonymous {
    /** Nothing. */
    NONE,
    /** Read products and orders. */
    READ,
    /** Also buy. */
    BUY
  }

  public SecuritySettings {
    require(
        certificates.isEmpty() || Path.of(certificates).isAbsolute(),
        "security.certificates: '" + certificates + "' is not an absolute path");
    require(
        requestsPerClient >= 0 && requestsPerClient <= 1_000_000,
        "security.requests-per-client must be from 0 to 1000000");
    require(connectionsPerClient >= 0, "security.connections-per-client must not be negative");
    require(
        proxySockets.isEmpty() || (proxySockets.startsWith("/") && proxySockets.indexOf(0) < 0),
        "security.proxy-sockets: '" + proxySockets + "' is not an absolute path");
    require(
        proxySockets.isEmpty() == proxyUser.isEmpty(),
        "security.proxy-sockets and security.proxy-user go together; set both or neither");
    require(
        proxyUser.matches("([A-Za-z_][\\w.@$-]*)?|\\d{1,10}"),
        "security.proxy-user: '"
            + proxyUser
            + "' is not the name of a user, such as caddy, or its id");
  }

  /** Without certificates there is no socket, because every visitor would be an operator. */
  public boolean hasProxySockets() {
    return encrypted() && !proxySockets.isEmpty();
  }

  /**
   * The socket of a front end. Only valid if the store {@link #hasProxySockets}.
   *
   * @throws ConfigException if the path is too long
   */
  public Path proxySocket(String frontEnd) {
    Path socket = Path.of(proxySockets, frontEnd + ".sock");
    require(
        socket.toString().getBytes(UTF_8).length <= MAX_SOCKET_BYTES,
        "security.proxy-sockets: the path %s has more than the %d bytes that a socket may have; choose a shorter directory"
            .formatted(socket, MAX_SOCKET_BYTES));
    return socket;
  }

  /** Only valid if the store {@link #hasProxySockets}. */
  public SocketDirectory socketDirectory() {
    return new SocketDirectory(Path.of(proxySockets));
  }

  SecuritySettings withCertificates(String directory) {
    return new SecuritySettings(
        directory, anonymous, requestsPerClient, connectionsPerClient, "", "");
  }

  /** Whether all connections to and between nodes are encrypted. */
  public boolean encrypted() {
    return !certificates.isEmpty();
  }

  /** The directory with the certificates. Only valid if the connections are encrypted. */
  public Path certificateDirectory() {
    return Path.of(certificates);
  }
}
