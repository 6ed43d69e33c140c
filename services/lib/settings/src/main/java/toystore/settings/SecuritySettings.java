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
 * @param proxySockets the directory in which each front end opens a Unix socket for a reverse
 *     proxy, or an empty string for no such sockets
 * @param proxyUser the only operating system user who may connect to these sockets
 */
public record SecuritySettings(
    String certificates,
    Anonymous anonymous,
    int requestsPerClient,
    int connectionsPerClient,
    String proxySockets,
    String proxyUser) {
  /** The longest path of a Unix socket that works on both Linux and macOS, in bytes. */
  private static final int MAX_SOCKET_BYTES = 102;

  /** The permissions of a client that presents neither a certificate nor an access token. */
  public enum Anonymous {
    /** May do nothing. */
    NONE,
    /** May read products and orders. */
    READ,
    /** May read products and orders, and buy. */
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

  /**
   * Returns whether front ends open Unix sockets for a reverse proxy. A store without certificates
   * never opens these sockets. Such a store checks no permissions, so every visitor who came
   * through the proxy would have the rights of an operator.
   */
  public boolean hasProxySockets() {
    return encrypted() && !proxySockets.isEmpty();
  }

  /**
   * Returns the path of a front end's proxy socket. Call this only if {@link #hasProxySockets} is
   * true.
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

  /**
   * Returns the directory of the proxy sockets. Call this only if {@link #hasProxySockets} is true.
   */
  public SocketDirectory socketDirectory() {
    return new SocketDirectory(Path.of(proxySockets));
  }

  SecuritySettings withCertificates(String directory) {
    return new SecuritySettings(
        directory, anonymous, requestsPerClient, connectionsPerClient, "", "");
  }

  /** Returns whether all connections to and between nodes are encrypted. */
  public boolean encrypted() {
    return !certificates.isEmpty();
  }

  /** Returns the directory with the certificates. Call this only if {@link #encrypted} is true. */
  public Path certificateDirectory() {
    return Path.of(certificates);
  }
}
