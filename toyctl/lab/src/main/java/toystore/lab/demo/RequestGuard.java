package toystore.lab.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Set;

/**
 * Decides whether an HTTP request may reach the demo. Other web pages in the user's browser can
 * send requests to local ports, even under a host name that they control (DNS rebinding). The guard
 * rejects these requests by their {@code Host} or {@code Origin} header. An action such as killing
 * a node also requires a secret token.
 *
 * @param hosts the allowed values of the {@code Host} header
 * @param token the secret that the console sends with each action
 */
record RequestGuard(Set<String> hosts, String token) {
  private static final int TOKEN_BYTES = 24;
  private static final String SCHEME = "Bearer ";

  static RequestGuard forPort(int port) {
    byte[] random = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(random);
    return new RequestGuard(
        Set.of("127.0.0.1:" + port, "localhost:" + port, "[::1]:" + port),
        Base64.getUrlEncoder().withoutPadding().encodeToString(random));
  }

  /**
   * Throws unless the request is addressed to an allowed host, and either comes from one of the
   * demo's own pages or has no {@code Origin} header.
   */
  void checkPage(Headers headers) throws ActionRefusedException {
    String host = headers.getFirst("Host");
    String origin = headers.getFirst("Origin");
    if (host == null
        || !hosts.contains(host)
        || (origin != null && !origin.equals("http://" + host))) {
      throw new ActionRefusedException(403, "this server answers only the pages of the demo");
    }
  }

  /** Throws unless the {@code Authorization} header of the request contains the token. */
  void checkToken(Headers headers) throws ActionRefusedException {
    String given = headers.getFirst("Authorization");
    // Compare in constant time, so that the response time reveals nothing about the token.
    if (given == null
        || !MessageDigest.isEqual(given.getBytes(UTF_8), (SCHEME + token).getBytes(UTF_8))) {
      throw new ActionRefusedException(403, "the token is missing or wrong");
    }
  }
}
