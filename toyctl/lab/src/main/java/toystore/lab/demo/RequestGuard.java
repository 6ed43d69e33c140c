package toystore.lab.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Set;

/**
 * Decides whether a request may reach the demo. Other pages in the same browser can send requests
 * to local ports, also under a host name that they control. Such requests have another {@code Host}
 * or {@code Origin}. Only who knows the token may kill nodes.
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

  /** Throws an exception unless the request comes from a page of the demo or from no page. */
  void checkPage(Headers headers) throws ActionRefusedException {
    String host = headers.getFirst("Host");
    String origin = headers.getFirst("Origin");
    if (host == null
        || !hosts.contains(host)
        || (origin != null && !origin.equals("http://" + host))) {
      throw new ActionRefusedException(403, "this server answers only the pages of the demo");
    }
  }

  /** Throws an exception unless the request has the token. */
  void checkToken(Headers headers) throws ActionRefusedException {
    String given = headers.getFirst("Authorization");
    // The comparison takes the same time whichever characters differ.
    if (given == null
        || !MessageDigest.isEqual(given.getBytes(UTF_8), (SCHEME + token).getBytes(UTF_8))) {
      throw new ActionRefusedException(403, "the token is missing or wrong");
    }
  }
}
