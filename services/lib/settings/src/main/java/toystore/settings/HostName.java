package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.net.InetAddress;
import java.util.regex.Pattern;

/** Checks the syntax of each node's host when the settings are read. Performs no DNS look-up. */
final class HostName {
  /**
   * The syntax of a host name (RFC 1123 section 2.1). The JDK cannot send HTTP requests to a host
   * whose name violates it.
   */
  private static final Pattern NAME =
      Pattern.compile("(?!-)[A-Za-z0-9-]{1,63}(?<!-)(\\.(?!-)[A-Za-z0-9-]{1,63}(?<!-))*\\.?");

  private static final Pattern ENDS_WITH_NUMBER = Pattern.compile("(.*\\.)?[0-9]+\\.?");
  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile("(" + BYTE + "\\.){3}" + BYTE);
  private static final int MAX_LENGTH = 253;

  private HostName() {}

  /**
   * Validates a host, and returns it without the brackets that an IPv6 address has in a URL.
   *
   * @param node the name of the node, for error messages
   * @throws ConfigException if no node could listen at this host, or no client could reach it
   */
  static String check(String host, String node) {
    String subject = "nodes: the host '" + host + "' of " + node + " ";
    if (host.indexOf(':') >= 0) {
      String address =
          host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
      require(address.indexOf('%') < 0, subject + "must not have a zone (the part after %)");
      require(isIpv6(address), subject + "is not an IPv6 address; a host must not include a port");
      return address;
    }
    require(!host.isBlank(), "nodes: the host of " + node + " is empty");
    if (ENDS_WITH_NUMBER.matcher(host).matches()) {
      require(IPV4.matcher(host).matches(), subject + "is not an IPv4 address such as 10.0.0.1");
      return host;
    }
    require(
        host.length() <= MAX_LENGTH && NAME.matcher(host).matches(),
        subject
            + "is neither an IP address nor a host name, which consists of letters, digits, hyphens"
            + " and dots (RFC 1123)");
    return host;
  }

  private static boolean isIpv6(String text) {
    try {
      return InetAddress.ofLiteral(text) != null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
