package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parses the header fields that determine the length of a request's body, the reuse of its
 * connection, and its host. For all other fields, this class checks only the syntax.
 */
final class HeaderFields {
  private static final int MAX_DIGITS = 18;

  /** A proxy adds at least one of these fields to a request that it forwards. */
  private static final List<String> OF_PROXY =
      List.of("via", "forwarded", "x-real-ip", "x-forwarded-for", "x-forwarded-host");

  private static final Pattern FORWARDED_HOST = Pattern.compile("(?i)\\bhost=\"?([^\",;]*)");

  private final KnownHosts known;

  /**
   * The host names that the original client has asked for, as proxies report them in {@code
   * Forwarded} and {@code X-Forwarded-Host}.
   */
  private final List<String> forwardedHosts = new ArrayList<>();

  private boolean isForwarded;
  private String host = "";
  private int hosts;
  private long contentLength = -1;
  private boolean transferEncoding;
  private boolean close;
  private boolean keepAlive;

  HeaderFields(KnownHosts known) {
    this.known = known;
  }

  /**
   * Reads one field.
   *
   * @param from the index of the first byte of the field's line
   * @param to the index after the last byte of the line
   */
  void add(byte[] bytes, int from, int to) throws InvalidRequestException {
    int colon = from;
    while (colon < to && Characters.isToken(bytes[colon])) {
      colon++;
    }
    if (colon == from || colon == to || bytes[colon] != ':') {
      throw InvalidRequestException.malformed(
          "a header field must be one line of the form 'name: value', without spaces in the name");
    }
    int begin = colon + 1;
    int end = to;
    while (begin < end && isBlank(bytes[begin])) {
      begin++;
    }
    while (begin < end && isBlank(bytes[end - 1])) {
      end--;
    }
    // Switch on the length of the field's name. The four names that matter here have different
    // lengths, so each field is compared with at most one name.
    switch (colon - from) {
      case 4 -> {
        if (isNamed("host", bytes, from)) {
          addHost(bytes, begin, end);
        }
      }
      case 10 -> {
        if (isNamed("connection", bytes, from)) {
          addConnection(text(bytes, begin, end));
        }
      }
      case 14 -> {
        if (isNamed("content-length", bytes, from)) {
          addContentLength(bytes, begin, end);
        }
      }
      case 17 -> {
        if (isNamed("transfer-encoding", bytes, from)) {
          addTransferEncoding(text(bytes, begin, end));
        }
      }
      default -> {
        // Other fields do not concern the body or the connection.
      }
    }
    for (String name : OF_PROXY) {
      if (name.length() == colon - from && isNamed(name, bytes, from)) {
        addOfProxy(name, text(bytes, begin, end));
      }
    }
  }

  private void addOfProxy(String name, String value) {
    isForwarded = true;
    if (name.equals("x-forwarded-host")) {
      forwardedHosts.addAll(List.of(value.split(",", -1)));
    } else if (name.equals("forwarded")) {
      FORWARDED_HOST.matcher(value).results().forEach(found -> forwardedHosts.add(found.group(1)));
    }
  }

  /**
   * Checks that the store accepts the host name that the client has used (see {@link KnownHosts}).
   * Call this after the last field was added.
   */
  void checkHost() throws InvalidRequestException {
    known.check(host);
    if (isForwarded) {
      known.checkForwarded(forwardedHosts.isEmpty() ? List.of(host) : forwardedHosts);
    }
  }

  private static boolean isBlank(byte c) {
    return c == ' ' || c == '\t';
  }

  private static String text(byte[] bytes, int from, int to) {
    return new String(bytes, from, to - from, ISO_8859_1);
  }

  /**
   * Compares a field name in any letter case with a name in lower case. The field name must consist
   * of token characters.
   */
  static boolean isNamed(String name, byte[] bytes, int from) {
    for (int i = 0; i < name.length(); i++) {
      if ((bytes[from + i] | 0x20) != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private void addHost(byte[] bytes, int from, int to) throws InvalidRequestException {
    if (++hosts > 1) {
      throw InvalidRequestException.malformed("Host is given more than once");
    }
    if (!Characters.isHost(bytes, from, to)) {
      throw InvalidRequestException.malformed(
          "Host must be a host name or an IP address, with or without a port");
    }
    host = text(bytes, from, to);
  }

  private void addConnection(String options) {
    for (String option : options.split(",", -1)) {
      close |= option.strip().equalsIgnoreCase("close");
      keepAlive |= option.strip().equalsIgnoreCase("keep-alive");
    }
  }

  private void addContentLength(byte[] bytes, int from, int to) throws InvalidRequestException {
    if (contentLength >= 0) {
      throw InvalidRequestException.malformed("Content-Length is given more than once");
    }
    if (from == to || !Characters.isNumber(bytes, from, to)) {
      throw InvalidRequestException.malformed("Content-Length must be a whole number");
    }
    int first = from;
    while (first < to - 1 && bytes[first] == '0') {
      first++;
    }
    if (to - first > MAX_DIGITS) {
      throw new InvalidRequestException(413, "Content-Length is too large");
    }
    contentLength = Long.parseLong(text(bytes, first, to));
  }

  private void addTransferEncoding(String coding) throws InvalidRequestException {
    if (transferEncoding) {
      throw InvalidRequestException.malformed("Transfer-Encoding is given more than once");
    }
    transferEncoding = true;
    if (!coding.equalsIgnoreCase("chunked")) {
      String last = coding.substring(coding.lastIndexOf(',') + 1).strip();
      boolean ends = last.equalsIgnoreCase("chunked");
      throw new InvalidRequestException(
          ends ? 501 : 400, "the only supported Transfer-Encoding is chunked");
    }
  }

  /**
   * Returns the length of the body, or {@link RequestHead#CHUNKED}.
   *
   * @param http10 whether the request has the version HTTP/1.0
   */
  long bodyLength(boolean http10) throws InvalidRequestException {
    if (hosts == 0 && !http10) {
      throw InvalidRequestException.malformed("Host is missing");
    }
    if (!transferEncoding) {
      return Math.max(0, contentLength);
    }
    if (http10) {
      throw InvalidRequestException.malformed(
          "an HTTP/1.0 request must not have a Transfer-Encoding");
    }
    if (contentLength >= 0) {
      throw InvalidRequestException.malformed(
          "a request must not have both Transfer-Encoding and Content-Length");
    }
    return RequestHead.CHUNKED;
  }

  /** Whether a client of HTTP/1.0 requests that the connection stays open. */
  boolean keepsAlive() {
    return keepAlive && !close;
  }
}
