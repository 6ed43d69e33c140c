package toystore.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.common.socket.PeerInfo;
import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import java.net.UnixDomainSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.PeerIdentity;
import toystore.db.log.tls.PeerRole;
import toystore.internal.http.ApiException;
import toystore.runtime.authority.AccessToken;
import toystore.runtime.authority.TokenRole;
import toystore.settings.SecuritySettings;

/**
 * Decides whether a client may use a route, by its certificate or its access token. If the store
 * does not encrypt its connections, only this computer can reach the listeners, and every client
 * may use every route.
 */
public final class AccessControl {
  private static final System.Logger LOG = System.getLogger(AccessControl.class.getName());
  private static final String BEARER = "bearer ";
  private static final String BASIC = "basic ";

  private static final String HELP = "'toyctl token create' creates one";

  /**
   * The longest time for which a request waits until the front end has fetched the current access
   * tokens from the order leader. This is enough for a front end that has just started, or has just
   * found the leader again.
   */
  private static final Duration TOKEN_WAIT = Duration.ofSeconds(2);

  private final boolean encrypted;

  /** Null if this node accepts no tokens. */
  private final @Nullable TokenRegistry tokens;

  private final Set<Access> withoutToken;
  private final RefusedTokenLog refusals =
      new RefusedTokenLog(line -> LOG.log(System.Logger.Level.WARNING, line), System::nanoTime);

  public AccessControl(SecuritySettings settings, @Nullable TokenRegistry tokens) {
    this.encrypted = settings.encrypted();
    this.tokens = tokens;
    this.withoutToken =
        switch (settings.anonymous()) {
          case NONE -> Set.of();
          case READ -> Access.of(TokenRole.READ);
          case BUY -> Access.of(TokenRole.BUY);
        };
  }

  /**
   * Returns a handler that passes on only the requests of clients with the given permission. For
   * {@link Access#OPERATE}, {@link Access#SELL} and {@link Access#ADMIT}, the handler also prevents
   * cross-site request forgery: a page of another web site cannot change data with the permission
   * of the user who views it.
   */
  public Handler require(Access access, Handler handler) {
    Handler permitted = requirePermission(access, handler);
    return access == Access.OPERATE || access == Access.SELL || access == Access.ADMIT
        ? OriginCheck.before(permitted)
        : permitted;
  }

  /**
   * Returns whether the client of the current request has the permission {@link Access#SELL}. Call
   * this on the thread that handles the request.
   */
  public static boolean maySell(ServerRequest request) {
    IdentifiedClient client = IdentifiedClient.current();
    return client == null ? !request.isSecure() : client.access().contains(Access.SELL);
  }

  private Handler requirePermission(Access access, Handler handler) {
    return !encrypted
        ? handler
        : (request, response) -> {
          IdentifiedClient client = check(request, access);
          if (client == null) {
            handler.handle(request, response);
          } else {
            var _ =
                ScopedValue.where(IdentifiedClient.CURRENT, client)
                    .call(() -> {
                      handler.handle(request, response);
                      return client;
                    });
          }
        };
  }

  /**
   * Checks that the client has the permission, and throws an exception if it does not. Returns the
   * client, or null if the client is anonymous.
   */
  private @Nullable IdentifiedClient check(ServerRequest request, Access access)
      throws InterruptedException {
    PeerIdentity peer = identity(request.remotePeer());
    if (peer != null && mayUse(peer.role(), access, request)) {
      return new IdentifiedClient(peer.name(), Access.of(peer.role()), () -> true);
    }
    String secret = secret(request.headers().value(HeaderNames.AUTHORIZATION).orElse(""));
    TokenRegistry registry = tokens;
    if (secret == null || registry == null) {
      if (!withoutToken.contains(access)) {
        throw peer == null
            ? new ApiException(401, "this request needs an access token; " + HELP)
            : forbidden(peer.role().word(), access);
      }
      return null;
    }
    requireCurrent(registry);
    AccessToken token = registry.find(secret);
    if (token == null) {
      logRefusal(request, "its token is not valid");
      throw new ApiException(401, "the access token is not valid; " + HELP);
    }
    if (!Access.of(token.role()).contains(access) && !withoutToken.contains(access)) {
      logRefusal(
          request, "the token " + token.name() + " has only the role " + token.role().word());
      throw forbidden(token.role().word(), access);
    }
    return new IdentifiedClient(
        token.name(),
        Access.of(token.role()),
        () -> registry.isCurrent() && token.equals(registry.find(secret)));
  }

  private void logRefusal(ServerRequest request, String why) {
    refusals.refused(
        why,
        request.remotePeer().address() instanceof UnixDomainSocketAddress
            ? "the proxy"
            : request.remotePeer().host(),
        request.headers().value(HeaderNames.X_FORWARDED_FOR).orElse(""));
  }

  private static ApiException forbidden(String role, Access access) {
    String help =
        Stream.of(TokenRole.values())
            .filter(other -> Access.of(other).contains(access))
            .findFirst()
            .map(other -> "; it needs the role " + other.word())
            .orElse("");
    return new ApiException(403, "the role " + role + " does not permit this request" + help);
  }

  private static void requireCurrent(TokenRegistry registry) throws InterruptedException {
    if (!registry.isCurrent() && !registry.awaitCurrent(TOKEN_WAIT)) {
      throw ApiException.unavailable(
          "this front end cannot check access tokens, because it does not reach the order leader; the request had no effect");
    }
  }

  /**
   * Returns whether the owner of a certificate may send this HTTP request. A node may never send a
   * POST, because nodes use HTTP only to read. They change data only through the binary protocol
   * between nodes, in which each kind of message declares the roles that may send it.
   */
  private static boolean mayUse(PeerRole role, Access access, ServerRequest request) {
    return Access.of(role).contains(access)
        && !(role.isNode() && request.prologue().method().equals(Method.POST));
  }

  /**
   * The secret in an Authorization header, or null if it contains none. Browsers send the secret as
   * the password of Basic authentication (RFC 7617), and programs as a bearer token (RFC 6750).
   */
  private static @Nullable String secret(String header) {
    if (header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return header.substring(BEARER.length()).strip();
    }
    if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return null;
    }
    try {
      String decoded =
          new String(Base64.getDecoder().decode(header.substring(BASIC.length()).strip()), UTF_8);
      return decoded.substring(decoded.indexOf(':') + 1);
    } catch (IllegalArgumentException e) {
      throw new ApiException(400, "the Authorization header is not valid", e);
    }
  }

  /** The owner of the certificate of a client, or null if the client has sent no certificate. */
  public static @Nullable PeerIdentity identity(PeerInfo client) {
    Certificate[] chain = client.tlsCertificates().orElse(null);
    if (chain == null || chain.length == 0) {
      return null;
    }
    try {
      return PeerIdentity.of(chain);
    } catch (CertificateException e) {
      throw new IllegalStateException("the handshake has accepted an unknown certificate", e);
    }
  }
}
