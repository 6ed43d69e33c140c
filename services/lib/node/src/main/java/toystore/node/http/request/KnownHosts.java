package toystore.node.http.request;

import java.util.ArrayList;
import java.util.List;
import toystore.settings.StoreConfig;

/**
 * The host names that a listener without TLS accepts in requests. Every client of such a listener
 * has all permissions. Checking the name keeps strangers from reaching the listener indirectly, for
 * example through a local browser or a proxy.
 */
final class KnownHosts {
  private final List<String> ownNames = new ArrayList<>(List.of("localhost"));
  private final List<String> listedNames;

  /**
   * Whether every host name is accepted, which is the case if the store has certificates. The TLS
   * handshake then checks the name, and requests through the Unix socket of the reverse proxy need
   * access tokens.
   */
  private final boolean anyName;

  KnownHosts(StoreConfig config) {
    anyName = config.security().encrypted();
    listedNames = config.http().hostNames();
    config.nodes().forEach(node -> ownNames.add(node.host()));
    ownNames.addAll(listedNames);
  }

  /**
   * Checks the field {@code Host}, to prevent DNS rebinding. In that attack, a web site makes its
   * own name resolve to this computer, and the browser then lets the site's page read the store's
   * answers. IP addresses and the names that the operator has configured are accepted, because the
   * attack does not work with them.
   */
  void check(String host) throws InvalidRequestException {
    if (!anyName && !isAddress(host)) {
      requireAmong(ownNames, host, "under the name ");
    }
  }

  /**
   * Checks a request that a proxy has forwarded, given the host names that the proxy's client asked
   * for. Only the names in the setting {@code http.host-names} are accepted. IP addresses and
   * localhost are not accepted by default, because any client of the proxy can put them into its
   * request.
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
