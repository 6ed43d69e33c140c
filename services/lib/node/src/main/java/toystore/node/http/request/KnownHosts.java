package toystore.node.http.request;

import java.util.ArrayList;
import java.util.List;
import toystore.settings.StoreConfig;

/**
 * The names under which a listener without TLS answers. Whoever reaches such a listener may do
 * everything, so strangers must not reach it by accident.
 */
final class KnownHosts {
  private final List<String> ownNames = new ArrayList<>(List.of("localhost"));
  private final List<String> listedNames;

  /** With certificates, the handshake checks the name, and the proxy's socket needs tokens. */
  private final boolean anyName;

  KnownHosts(StoreConfig config) {
    anyName = config.security().encrypted();
    listedNames = config.http().hostNames();
    config.nodes().forEach(node -> ownNames.add(node.host()));
    ownNames.addAll(listedNames);
  }

  /**
   * Checks the field {@code Host}. A web page can point its own name at this computer (DNS
   * rebinding), and the browser then lets it read the answers. It cannot do so with an address, or
   * with a name of the operator's.
   */
  void check(String host) throws InvalidRequestException {
    if (!anyName && !isAddress(host)) {
      requireAmong(ownNames, host, "under the name ");
    }
  }

  /**
   * Checks the hosts for which proxies have forwarded a request. Only the names that the operator
   * has listed count here, because a proxy's client can ask it for an address or for localhost.
   */
  void checkForwarded(List<String> hosts) throws InvalidRequestException {
    for (String host : anyName ? List.<String>of() : hosts) {
      requireAmong(listedNames, host.strip(), "a request that a proxy has forwarded for the name ");
    }
  }

  private static boolean isAddress(String host) {
    for (int i = 0; i < host.length() && host.charAt(i) != ':'; i++) {
      char c = host.charAt(i);
      if (c != '.' && (c < '0' || c > '9')) {
        return host.startsWith("[");
      }
    }
    return true;
  }

  private static void requireAmong(List<String> names, String host, String refused)
      throws InvalidRequestException {
    int colon = host.lastIndexOf(':');
    String name = colon > host.indexOf(']') ? host.substring(0, colon) : host;
    if (names.stream().noneMatch(name::equalsIgnoreCase)) {
      throw new InvalidRequestException(
          403,
          "this store has no certificates, and does not answer "
              + refused
              + name
              + "; if that is your tunnel or proxy, add the name to the setting http.host-names,"
              + " and restart the store");
    }
  }
}
