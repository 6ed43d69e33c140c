package toystore.backup.targets;

import static java.util.Objects.requireNonNullElse;

import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Configures the HTTP proxy for a bucket from the variables that curl reads: HTTPS_PROXY,
 * HTTP_PROXY and NO_PROXY. The AWS SDK's own support is not enough. It reads only HTTP_PROXY, and
 * does not understand domains in NO_PROXY. With HTTPS, it also sends the proxy's password through
 * the tunnel, where the bucket's server receives it.
 *
 * <p>This class also blocks all requests while the proxy's login is among the {@link
 * RefusedLogins}.
 */
final class BucketProxy implements ExecutionInterceptor {
  private final Map<String, String> values;
  private final URI server;
  private final boolean encrypted;
  private final String name;
  private final RefusedLogins refused;

  /**
   * @param values the variables, with names in upper case
   * @param server the address of the bucket's server
   */
  BucketProxy(Map<String, String> values, URI server, RefusedLogins refused) {
    this.values = values;
    this.refused = refused;
    this.server = server;
    encrypted = "https".equals(server.getScheme());
    name = encrypted && values.containsKey("HTTPS_PROXY") ? "HTTPS_PROXY" : "HTTP_PROXY";
  }

  ProxyConfiguration configuration() {
    // Allow password authentication for HTTPS tunnels. The JDK reads this property only once, so
    // set it even if there is no password yet. A continuous backup may find a password later, when
    // it reads its file of credentials again.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    var proxy = ProxyConfiguration.builder().useEnvironmentVariablesValues(false);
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
      throw BucketAccess.usageError(
          name + " must be an address such as http://proxy.example.com:3128");
    }
    String[] login = requireNonNullElse(url.getUserInfo(), "").split(":", 2);
    Authenticator.setDefault(new TunnelLogin(login));
    if (login.length == 2 && !encrypted) {
      proxy.username(login[0]).password(login[1]);
    }
    return proxy
        .useSystemPropertyValues(false)
        .endpoint(
            URI.create("http://" + url.getHost() + ":" + (url.getPort() < 0 ? 80 : url.getPort())))
        .nonProxyHosts(direct)
        .build();
  }

  /**
   * Returns a regular expression for one entry of NO_PROXY. It matches the host and all its
   * subdomains.
   */
  private static String hosts(String entry) {
    String domain = entry.toLowerCase(Locale.ROOT).replaceAll("^\\*?\\.|:\\d+$", "");
    return "(.*\\.)?" + Pattern.quote(domain).replace("*", "\\E.*\\Q");
  }

  /**
   * Provides the proxy's password for an HTTPS tunnel. The JDK accepts this password only from the
   * default {@link Authenticator} of the whole process.
   */
  private final class TunnelLogin extends Authenticator {
    private final String[] login;
    private @Nullable Thread asker;

    TunnelLogin(String[] login) {
      this.login = login;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (getRequestorType() != RequestorType.PROXY) {
        return null;
      }
      // The JDK calls this method when the proxy demands a password, so the call can mean that the
      // proxy has refused the login. Without HTTPS, the request already contained the password, so
      // every call means a refusal. With HTTPS, the first call for a request is normal, and a
      // second call means a refusal. Each request runs in a new thread (see StallGuard), so a call
      // from the same thread as the previous call is such a second call.
      if (!encrypted || login.length < 2 || Thread.currentThread().equals(asker)) {
        refused.add(address());
      }
      asker = Thread.currentThread();
      return refused.contains(address())
          ? null
          : new PasswordAuthentication(login[0], login[1].toCharArray());
    }
  }

  @Override
  public void beforeTransmission(Context.BeforeTransmission request, ExecutionAttributes unused) {
    if (refused.contains(address())) {
      throw refusal();
    }
  }

  @Override
  public void afterTransmission(Context.AfterTransmission answer, ExecutionAttributes unused) {
    if (answer.httpResponse().statusCode() == HttpURLConnection.HTTP_PROXY_AUTH) {
      refused.add(address());
      throw refusal();
    }
  }

  /** Returns the address of the proxy, including its user and password. */
  private String address() {
    return values.getOrDefault(name, "");
  }

  private ToyctlException refusal() {
    return new ToyctlException(
        ExitCode.FAILED,
        "access to the bucket",
        "the proxy refuses the login; check the user and password in " + name,
        "toyctl backup list --help");
  }
}
