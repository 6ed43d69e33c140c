package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import toystore.settings.StoreConfig;

/**
 * The values of {@code Host} under which a listener without TLS answers. A web page can point its
 * own name at this computer (DNS rebinding), and the browser then lets it read the answers. It
 * cannot do so with an address, or with a name of the operator's.
 */
final class KnownHosts {
  private final List<String> names = new ArrayList<>(List.of("localhost"));

  /** With certificates, the handshake checks the name, and the proxy's socket needs tokens. */
  private final boolean anyName;

  KnownHosts(StoreConfig config) {
    anyName = config.security().encrypted();
    config.nodes().forEach(node -> names.add(node.host()));
    names.addAll(config.http().hostNames());
  }

  /** Checks a well-formed host, with or without a port. */
  void check(byte[] bytes, int from, int to) throws InvalidRequestException {
    if (anyName || bytes[from] == '[') {
      return;
    }
    boolean isAddress = true;
    int end = from;
    for (; end < to && bytes[end] != ':'; end++) {
      isAddress &= bytes[end] == '.' || (bytes[end] >= '0' && bytes[end] <= '9');
    }
    if (isAddress) {
      return;
    }
    String name = new String(bytes, from, end - from, ISO_8859_1);
    if (names.stream().noneMatch(name::equalsIgnoreCase)) {
      throw new InvalidRequestException(
          403,
          "this store has no certificates, and does not answer under the name "
              + name
              + "; if that is your tunnel or proxy, add the name to the setting http.host-names,"
              + " and restart the store");
    }
  }
}
