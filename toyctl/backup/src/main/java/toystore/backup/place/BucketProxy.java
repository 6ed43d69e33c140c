package toystore.backup.place;

import static java.util.Objects.requireNonNullElse;

import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;

/**
 * The proxy of a bucket, from the variables that curl reads. The SDK itself reads only HTTP_PROXY,
 * knows no domains in NO_PROXY, and sends the password through a tunnel, to the bucket.
 */
final class BucketProxy {
  private BucketProxy() {}

  /**
   * @param values the variables, with names in upper case
   * @param server the address of the bucket's server
   */
  static ProxyConfiguration of(Map<String, String> values, URI server) {
    // The JDK reads this once, but an updater can find a password when it reads its file again.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    var proxy = ProxyConfiguration.builder().useEnvironmentVariablesValues(false);
    boolean encrypted = "https".equals(server.getScheme());
    String name = encrypted && values.containsKey("HTTPS_PROXY") ? "HTTPS_PROXY" : "HTTP_PROXY";
    String text = values.get(name);
    Set<String> direct =
        Stream.of(values.getOrDefault("NO_PROXY", "").split("[,\\s]+", -1))
            .map(BucketProxy::hosts)
            .collect(Collectors.toSet());
    if (text == null
        || direct.stream().anyMatch(server.getHost().toLowerCase(Locale.ROOT)::matches)) {
      return proxy.build();
    }
    URI url = BucketAccess.parse(text.contains("://") ? text : "http://" + text);
    if (url == null || !"http".equals(url.getScheme())) {
      throw BucketAccess.wrong(name + " must be an address such as http://proxy.example.com:3128");
    }
    String[] login = requireNonNullElse(url.getUserInfo(), "").split(":", 2);
    if (login.length == 2 && encrypted) {
      logInToTunnels(new PasswordAuthentication(login[0], login[1].toCharArray()));
    } else if (login.length == 2) {
      proxy.username(login[0]).password(login[1]);
    }
    return proxy
        .useSystemPropertyValues(false)
        .endpoint(
            URI.create("http://" + url.getHost() + ":" + (url.getPort() < 0 ? 80 : url.getPort())))
        .nonProxyHosts(direct)
        .build();
  }

  /** The pattern for an entry of NO_PROXY, which stands for a host and all names below it. */
  private static String hosts(String entry) {
    String domain = entry.toLowerCase(Locale.ROOT).replaceAll("^\\*?\\.|:\\d+$", "");
    return "(.*\\.)?" + Pattern.quote(domain).replace("*", "\\E.*\\Q");
  }

  /** The JDK takes the password for a tunnel only from settings of the whole process. */
  private static void logInToTunnels(PasswordAuthentication login) {
    Authenticator.setDefault(
        new Authenticator() {
          @Override
          protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return getRequestorType() == RequestorType.PROXY ? login : null;
          }
        });
  }
}
