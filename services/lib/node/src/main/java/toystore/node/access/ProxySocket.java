package toystore.node.access;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.helidon.common.socket.SocketOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.FailureText;
import toystore.node.failure.StartRefusedException;
import toystore.node.overload.AcceptHook;
import toystore.settings.ConfigException;
import toystore.settings.Role;
import toystore.settings.SecuritySettings;
import toystore.settings.Topology;

/**
 * The Unix socket through which a reverse proxy on the same host connects to a front end, without
 * TLS. A loopback port would not be safe: while the store is down, any local user could listen on
 * that port and read the tokens that the proxy passes on.
 *
 * <p>The kernel reports which Unix user has opened each connection, and the front end serves only
 * the user under which the proxy runs. File permissions cannot enforce this, because a node is not
 * allowed to change the owner or the Unix group of the socket file to that of the proxy.
 */
public final class ProxySocket {
  private static final System.Logger LOG = System.getLogger(ProxySocket.class.getName());

  private final Path file;
  private final SecuritySettings security;
  private final Set<String> refusedUsers = ConcurrentHashMap.newKeySet();

  private ProxySocket(Path file, SecuritySettings security) {
    this.file = file;
    this.security = security;
  }

  /**
   * Returns the proxy socket of a node, or null if the node is not a front end or the settings
   * enable no proxy sockets.
   */
  public static @Nullable ProxySocket of(SecuritySettings security, Topology.Node node) {
    return node.role() == Role.FRONTEND && security.hasProxySockets()
        ? new ProxySocket(security.proxySocket(node.name()), security)
        : null;
  }

  public UnixDomainSocketAddress address() {
    return UnixDomainSocketAddress.of(file);
  }

  /**
   * Checks that the socket can be created, and deletes a stale socket file that a killed node has
   * left.
   *
   * @throws ConfigException if the directory is unsuitable
   * @throws StartRefusedException if another process listens at the socket
   */
  public void prepare() {
    try {
      Path directory = security.socketDirectory().create();
      // Check for write access here. If Helidon cannot create the socket, it only logs the reason
      // and throws no exception.
      directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
      deleteLeftover();
    } catch (IOException e) {
      throw new ConfigException(
          "security.proxy-sockets: cannot create %s (%s); if systemd runs the store, run 'toyctl service install' again"
              .formatted(file, FailureText.reason(e)),
          e);
    }
  }

  private void deleteLeftover() throws IOException {
    if (Files.notExists(file, NOFOLLOW_LINKS)) {
      return;
    }
    if (!Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS).isOther()) {
      throw new ConfigException("security.proxy-sockets: " + file + " is no socket; move it away");
    }
    try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      // A blocking call would wait for ever if the other process accepts nothing.
      probe.configureBlocking(false);
      probe.connect(address());
    } catch (ConnectException _) {
      Files.delete(file);
      return;
    }
    throw new StartRefusedException(
        "the socket " + file + " is in use; give each store its own security.proxy-sockets");
  }

  /**
   * Makes the socket file readable and writable for all users, so that the proxy can connect. The
   * file was created with the umask of this process.
   */
  public void open() {
    try {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the socket options for the listener. With these options, the listener closes a new
   * connection unread unless it comes from the Unix user under which the proxy runs.
   */
  public SocketOptions options() {
    return new AcceptHook(SocketOptions.create(), this::requireProxy);
  }

  private void requireProxy(SocketChannel accepted) {
    UserPrincipal user;
    try {
      user = accepted.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String peer = user.getName();
    if (!peer.equals(security.proxyUser()) && !isProxyById(user)) {
      if (refusedUsers.add(peer)) {
        LOG.log(
            Level.WARNING,
            "{0} refuses the user {1}, because security.proxy-user is {2}",
            file,
            peer,
            security.proxyUser());
      }
      throw new SecurityException(peer + " is not the user of the proxy");
    }
  }

  /**
   * Returns whether the setting {@code security.proxy-user} is the numeric id of the given user. If
   * a user has a name, its {@link UserPrincipal} does not reveal the id. So this method looks up
   * the principal for the value of the setting, and compares the two principals.
   */
  private boolean isProxyById(UserPrincipal user) {
    try {
      return user.equals(
          file.getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName(security.proxyUser()));
    } catch (IOException _) {
      return false;
    }
  }
}
