package toystore.node.http.request;

/**
 * Finds the end of the head of a request: the request line, the header fields and an empty line.
 * Refuses heads that are too long, and characters that two recipients could interpret differently.
 */
final class HeadScanner {
  /** The maximum length of a request line. RFC 9112 §3 recommends at least 8,000. */
  static final int MAX_LINE = 8 << 10;

  /** The maximum length of all header fields together. */
  static final int MAX_FIELDS = 16 << 10;

  private int scanned;
  private int lineStart;

  /** The length of the request line with its CR LF, or 0 if its end has not been received. */
  private int requestLine;

  /**
   * Continues the search with the bytes that were received since the last call.
   *
   * @return the length of the head, or -1 if its end has not been received
   */
  int find(ReceivedBytes received) throws InvalidRequestException {
    byte[] bytes = received.array();
    int from = received.from();
    int at = from + scanned;
    while (at < bytes.length) {
      byte c = bytes[at];
      if (c >= ' ' || c < 0 || c == '\t') {
        at++;
      } else if (c != '\r') {
        throw InvalidRequestException.malformed(
            c == '\n'
                ? "each line of a request must end with CR LF"
                : "a request must not contain control characters");
      } else if (at + 1 == bytes.length) {
        break;
      } else if (bytes[at + 1] != '\n') {
        throw InvalidRequestException.malformed("a request must not contain CR without LF");
      } else if (at - from == lineStart) {
        return end(at + 2 - from);
      } else {
        at += 2;
        lineStart = at - from;
        requestLine = requestLine == 0 ? lineStart : requestLine;
      }
    }
    scanned = at - from;
    checkLength(scanned);
    return -1;
  }

  private int end(int length) throws InvalidRequestException {
    checkLength(length);
    scanned = 0;
    lineStart = 0;
    requestLine = 0;
    return length;
  }

  private void checkLength(int length) throws InvalidRequestException {
    if ((requestLine == 0 ? length : requestLine) > MAX_LINE) {
      throw new InvalidRequestException(
          414, "the request line is longer than " + MAX_LINE + " bytes");
    }
    if (requestLine > 0 && length - requestLine > MAX_FIELDS) {
      throw new InvalidRequestException(
          431, "the header fields are longer than " + MAX_FIELDS + " bytes");
    }
  }
}
