package toystore.node.http.request;

/** Sets of characters that RFC 9110 and RFC 3986 define. */
final class Characters {
  private static final String ALPHANUMERIC =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  /** The characters of methods and of the names of header fields (RFC 9110 §5.6.2). */
  private static final boolean[] TOKEN = table("!#$%&'*+-.^_`|~" + ALPHANUMERIC);

  /** The characters of a host name (RFC 3986 §3.2.2), with the percent sign of an encoded byte. */
  private static final boolean[] HOST_NAME = table("-._~!$&'()*+,;=%" + ALPHANUMERIC);

  private Characters() {}

  private static boolean[] table(String characters) {
    boolean[] table = new boolean[256];
    characters.chars().forEach(c -> table[c] = true);
    return table;
  }

  static boolean isToken(byte c) {
    return TOKEN[c & 0xff];
  }

  /**
   * Whether a part of an array is a valid value of the header field {@code Host}: a name (possibly
   * empty) or an IP address, with or without a port.
   */
  static boolean isHost(byte[] bytes, int from, int to) {
    int at = from;
    if (at < to && bytes[at] == '[') {
      at++;
      while (at < to && (HOST_NAME[bytes[at] & 0xff] || bytes[at] == ':')) {
        at++;
      }
      if (at == to || bytes[at++] != ']') {
        return false;
      }
    } else {
      while (at < to && HOST_NAME[bytes[at] & 0xff]) {
        at++;
      }
    }
    if (at == to) {
      return true;
    }
    return bytes[at] == ':' && isNumber(bytes, at + 1, to);
  }

  /** Whether a part of an array has only decimal digits. Also true for an empty part. */
  static boolean isNumber(byte[] bytes, int from, int to) {
    for (int i = from; i < to; i++) {
      if (bytes[i] < '0' || bytes[i] > '9') {
        return false;
      }
    }
    return true;
  }
}
