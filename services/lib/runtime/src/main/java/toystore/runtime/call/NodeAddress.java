package toystore.runtime.call;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.EncryptedSockets;
import toystore.internal.time.Deadline;

/**
 * The address at which a node listens for connections.
 *
 * @param encrypted whether connections to the node use TLS
 * @param context the TLS context with the certificate that the caller presents, or null to use the
 *     JVM's default context
 */
public record NodeAddress(
    HostLookup host, int port, boolean encrypted, @Nullable SSLContext context) {
  private static final String HTTP = "http://";
  private static final String HTTPS = "https://";

  /**
   * Reads an address from a URL such as {@code https://10.0.0.1:12503}. Ignores a path.
   *
   * @throws IllegalArgumentException if the URL does not begin with http or https, a host and a
   *     port
   */
  public static NodeAddress of(String url) {
    boolean encrypted = url.startsWith(HTTPS);
    int start = encrypted ? HTTPS.length() : HTTP.length();
    String authority = url.substring(start, endOfAuthority(url));
    int colon = authority.lastIndexOf(':');
    if (colon < 0 || !(encrypted || url.startsWith(HTTP))) {
      throw new IllegalArgumentException("not an address of a node: " + url);
    }
    return new NodeAddress(
        new HostLookup(authority.substring(0, colon)),
        Integer.parseInt(authority, colon + 1, authority.length(), 10),
        encrypted,
        null);
  }

  NodeAddress with(@Nullable SSLContext own) {
    return new NodeAddress(host, port, encrypted, own);
  }

  /**
   * Returns the index at which the path of a URL begins, or the length of the URL if it has no
   * path.
   */
  public static int endOfAuthority(String url) {
    int slash = url.indexOf('/', HTTPS.length());
    return slash < 0 ? url.length() : slash;
  }

  /**
   * Opens a connection, which is not encrypted yet.
   *
   * @param connectMs the time limit for looking up the host and for connecting, in milliseconds
   */
  public Socket connect(int connectMs) throws IOException {
    Deadline deadline = Deadline.in(Duration.ofMillis(Math.max(1, connectMs)));
    InetSocketAddress address = new InetSocketAddress(host.address(connectMs), port);
    // Nodes connect to each other without a proxy. By default, Java would search for a proxy
    // whenever a socket connects.
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.setTcpNoDelay(true);
      socket.connect(address, (int) Math.max(1, deadline.left().toMillis()));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Performs the TLS handshake on a new connection if this address uses TLS. The certificate of the
   * node must be valid for its host.
   *
   * @param timeoutMs how long to wait for each handshake message of the node, in milliseconds
   * @return the encrypted connection, or {@code connection} itself if this address does not use TLS
   */
  public Socket encrypt(Socket connection, int timeoutMs) throws IOException {
    if (!encrypted) {
      return connection;
    }
    try {
      return EncryptedSockets.toHost(
          context == null ? SSLContext.getDefault() : context,
          connection,
          host.name(),
          port,
          Math.max(1, timeoutMs));
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("this process has no certificates", e);
    }
  }
}
