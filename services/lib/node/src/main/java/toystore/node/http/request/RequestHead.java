package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.helidon.common.uri.UriEncoding;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The head of a valid request.
 *
 * @param bodyLength the length of the body in bytes, or {@link #CHUNKED}
 * @param replacement a rewritten head for Helidon, if Helidon would not understand the original
 *     head; otherwise null
 * @param postedTo the path of a POST, decoded and without a trailing slash; null for any other
 *     method
 */
record RequestHead(long bodyLength, byte @Nullable [] replacement, @Nullable String postedTo) {
  /** The value of {@link #bodyLength} if the body is sent in chunks. */
  static final long CHUNKED = -1;

  private static final String VERSION = "HTTP/1.1";

  /**
   * The methods that the server accepts. This class checks them, because methods are case-sensitive
   * (RFC 9110 §9.1), but Helidon ignores case.
   */
  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "TRACE", "PATCH");

  /**
   * The header fields that are removed when an HTTP/1.0 request is rewritten as HTTP/1.1, because
   * the two versions interpret them differently.
   */
  private static final Set<String> ONLY_IN_HTTP_1_1 =
      Set.of("connection", "keep-alive", "expect", "upgrade");

  /**
   * Parses a head that {@link HeadScanner} has found.
   *
   * @param from the index of the first byte of the head
   * @param length the length of the head with the empty line at its end
   * @param secure whether the connection is encrypted
   */
  static RequestHead parse(byte[] bytes, int from, int length, boolean secure, KnownHosts hosts)
      throws InvalidRequestException {
    int end = from + length - 2;
    int lineEnd = endOfLine(bytes, from);
    String line = new String(bytes, from, lineEnd - from, ISO_8859_1);
    int first = line.indexOf(' ');
    int second = line.indexOf(' ', first + 1);
    if (first < 1 || second < 0) {
      throw InvalidRequestException.malformed("the first line must be: METHOD /path HTTP/1.1");
    }
    String version = line.substring(second + 1);
    boolean http10 = isHttp10(version);
    String method = line.substring(0, first);
    if (!METHODS.contains(method)) {
      throw new InvalidRequestException(501, "this server does not know the method");
    }
    String sent = line.substring(first + 1, second);
    String target = RequestTarget.check(method, sent, secure);

    HeaderFields fields = new HeaderFields(hosts);
    for (int at = lineEnd + 2; at < end; ) {
      int next = endOfLine(bytes, at);
      fields.add(bytes, at, next);
      at = next + 2;
    }
    long bodyLength = fields.bodyLength(http10);
    fields.checkHost();
    int query = target.indexOf('?');
    String path = query < 0 ? target : target.substring(0, query);
    String postedTo = method.equals("POST") ? asRouted(path) : null;
    if (version.equals(VERSION) && target.equals(sent)) {
      return new RequestHead(bodyLength, null, postedTo);
    }
    StringBuilder head = new StringBuilder(length + 32);
    head.append(method).append(' ').append(target).append(' ').append(VERSION).append("\r\n");
    String others = new String(bytes, lineEnd + 2, end - lineEnd - 2, ISO_8859_1);
    if (http10) {
      others
          .lines()
          .filter(field -> !isOnlyInHttp11(field))
          .forEach(field -> head.append(field).append("\r\n"));
      head.append(fields.keepsAlive() ? "Connection: keep-alive\r\n" : "Connection: close\r\n");
    } else {
      head.append(others);
    }
    return new RequestHead(
        bodyLength, head.append("\r\n").toString().getBytes(ISO_8859_1), postedTo);
  }

  /**
   * Decodes a path and removes a trailing slash, as the routing does. The result can therefore be
   * compared with the path of a route, even if the client has percent-encoded some letters or
   * appended a slash.
   */
  private static String asRouted(String path) {
    String decoded = UriEncoding.decodeUri(path);
    return decoded.endsWith("/") ? decoded.substring(0, decoded.length() - 1) : decoded;
  }

  private static int endOfLine(byte[] bytes, int from) {
    int at = from;
    while (bytes[at] != '\r') {
      at++;
    }
    return at;
  }

  /**
   * Returns whether the version is HTTP/1.0, and refuses any version other than 1.x. Minor versions
   * above 1 are treated as version 1.1 (RFC 9110 §2.5).
   */
  private static boolean isHttp10(String version) throws InvalidRequestException {
    if (version.equals(VERSION)) {
      return false;
    }
    if (!version.matches("HTTP/[0-9]\\.[0-9]")) {
      throw InvalidRequestException.malformed("the first line must be: METHOD /path HTTP/1.1");
    }
    if (version.charAt(5) != '1') {
      throw new InvalidRequestException(505, "this server supports HTTP/1.1 and HTTP/1.0");
    }
    return version.endsWith("0");
  }

  private static boolean isOnlyInHttp11(String field) {
    return ONLY_IN_HTTP_1_1.contains(
        field.substring(0, field.indexOf(':')).toLowerCase(Locale.ROOT));
  }
}
