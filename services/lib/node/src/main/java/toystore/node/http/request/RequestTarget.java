package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** Checks the target of a request, and converts it to the form that Helidon's routing expects. */
final class RequestTarget {
  /** The target of an OPTIONS request that concerns the whole server. */
  static final String SERVER = "*";

  private static final String HTTP = "http://";
  private static final String HTTPS = "https://";

  private RequestTarget() {}

  /**
   * Returns the path and the query of a target, or {@link #SERVER}.
   *
   * @param target the target as the client sent it: a path, or a whole URI
   * @param secure whether the connection is encrypted
   */
  static String check(String method, String target, boolean secure) throws InvalidRequestException {
    boolean wholeUri = target.isEmpty() || (target.charAt(0) != '/' && !target.equals(SERVER));
    String local = wholeUri ? withoutAuthority(method, target, secure) : target;
    if (local.equals(SERVER) && !method.equals("OPTIONS")) {
      throw InvalidRequestException.malformed("only OPTIONS may have the target *");
    }
    for (int i = 0; i < local.length(); i++) {
      char c = local.charAt(i);
      if (c <= ' ' || c >= 0x7f || c == '#') {
        throw InvalidRequestException.malformed(
            "the request target contains a character that must be percent-encoded");
      }
    }
    if (local.indexOf('%') >= 0) {
      checkEncoding(local);
    }
    return local;
  }

  private static String withoutAuthority(String method, String target, boolean secure)
      throws InvalidRequestException {
    boolean https = target.regionMatches(true, 0, HTTPS, 0, HTTPS.length());
    if (!https && !target.regionMatches(true, 0, HTTP, 0, HTTP.length())) {
      throw InvalidRequestException.malformed("the request target must be a path or an http URI");
    }
    int host = https ? HTTPS.length() : HTTP.length();
    int end = host;
    while (end < target.length() && "/?#".indexOf(target.charAt(end)) < 0) {
      end++;
    }
    byte[] authority = target.substring(host, end).getBytes(ISO_8859_1);
    if (authority.length == 0
        || authority[0] == ':'
        || !Characters.isHost(authority, 0, authority.length)) {
      throw InvalidRequestException.malformed("the request target has no valid host");
    }
    if (https != secure) {
      throw new InvalidRequestException(
          421, "this connection does not serve the scheme of the URI");
    }
    String local = target.substring(end);
    if (local.isEmpty() && method.equals("OPTIONS")) {
      return SERVER;
    }
    return local.startsWith("/") ? local : "/" + local;
  }

  /**
   * Refuses a target whose percent-decoded bytes are not valid UTF-8, for example an overlong
   * encoding.
   */
  private static void checkEncoding(String target) throws InvalidRequestException {
    ByteArrayOutputStream decoded = new ByteArrayOutputStream(target.length());
    for (int i = 0; i < target.length(); i++) {
      if (target.charAt(i) == '%') {
        decoded.write(hexDigit(target, ++i) << 4 | hexDigit(target, ++i));
      } else {
        decoded.write(target.charAt(i));
      }
    }
    try {
      UTF_8.newDecoder().decode(ByteBuffer.wrap(decoded.toByteArray()));
    } catch (CharacterCodingException e) {
      throw InvalidRequestException.malformed("the request target is not valid UTF-8");
    }
  }

  private static int hexDigit(String target, int at) throws InvalidRequestException {
    int digit = at < target.length() ? Character.digit(target.charAt(at), 16) : -1;
    if (digit < 0) {
      throw InvalidRequestException.malformed("% must be followed by two hexadecimal digits");
    }
    return digit;
  }
}
