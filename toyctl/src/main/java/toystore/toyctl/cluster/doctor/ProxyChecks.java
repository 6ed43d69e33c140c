package toystore.toyctl.cluster.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import toystore.internal.text.FailureText;
import toystore.settings.SecuritySettings;
import toystore.settings.SocketDirectory;

/**
 * Finds problems that keep a reverse proxy from connecting to the Unix sockets of the front ends
 * (setting {@code security.proxy-sockets}). These problems need a check of their own, because the
 * store itself looks healthy while the proxy cannot connect.
 */
public final class ProxyChecks {
  private ProxyChecks() {}

  /** Returns one sentence for each problem on this host. */
  public static List<String> obstacles(SecuritySettings security) {
    try {
      return security.hasProxySockets() ? find(security) : List.of();
    } catch (IOException e) {
      return List.of("security.proxy-sockets: " + FailureText.reasonWithPath(e));
    }
  }

  private static List<String> find(SecuritySettings security) throws IOException {
    List<String> obstacles = new ArrayList<>();
    String user = security.proxyUser();
    SocketDirectory directory = security.socketDirectory();
    directory.flaw().ifPresent(obstacles::add);
    if (!InaccessiblePaths.isUser(user)) {
      obstacles.add(
          "security.proxy-user: this host has no user '%s', so no proxy can connect here"
              .formatted(user));
    }
    InaccessiblePaths closed = new InaccessiblePaths(user);
    closed.checkReadable(directory.path());
    if (!closed.list().isEmpty()) {
      obstacles.add(
          "the permissions of %s keep the user %s from the socket; allow it with chmod o+rX"
              .formatted(closed.list(), user));
    }
    if (directory.path().startsWith(Path.of("/run"))) {
      obstacles.add(
          "security.proxy-sockets: each boot empties /run, and the service cannot start without the directory; name one beside the settings");
    }
    return obstacles;
  }
}
