package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;

/**
 * Reads a body that is sent in chunks (RFC 9112 §7.1), and passes it on to Helidon in simpler
 * chunks. These chunks have no extensions or trailer fields, which Helidon refuses. Each of them
 * contains only bytes that have already arrived, because Helidon keeps a whole chunk in memory.
 */
final class ChunkedBody {
  private static final int MAX_SIZE_LINE = 1 << 10;
  private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(ISO_8859_1);

  private final ReceivedBytes received;
  private long leftOfChunk;
  private boolean begun;
  private boolean ended;

  ChunkedBody(ReceivedBytes received) {
    this.received = received;
  }

  /** Whether {@link #next} has returned the last chunk, which is empty. */
  boolean ended() {
    return ended;
  }

  /** Returns the next chunk in the encoding that Helidon expects. */
  byte[] next() throws InvalidRequestException {
    if (leftOfChunk == 0) {
      if (begun) {
        line(0);
      }
      begun = true;
      leftOfChunk = size(line(MAX_SIZE_LINE));
      if (leftOfChunk == 0) {
        skipTrailer();
        ended = true;
        return LAST_CHUNK.clone();
      }
    }
    if (received.length() == 0) {
      receive();
    }
    int length = (int) Math.min(leftOfChunk, received.length());
    leftOfChunk -= length;
    byte[] size = (Integer.toHexString(length) + "\r\n").getBytes(ISO_8859_1);
    byte[] chunk = new byte[size.length + length + 2];
    System.arraycopy(size, 0, chunk, 0, size.length);
    System.arraycopy(received.array(), received.from(), chunk, size.length, length);
    chunk[chunk.length - 2] = '\r';
    chunk[chunk.length - 1] = '\n';
    received.skip(length);
    return chunk;
  }

  private static long size(String line) throws InvalidRequestException {
    int end = line.indexOf(';');
    String digits = (end < 0 ? line : line.substring(0, end)).stripTrailing();
    if (digits.isEmpty() || !digits.chars().allMatch(HexFormat::isHexDigit)) {
      throw InvalidRequestException.malformed("the size of a chunk must be a hexadecimal number");
    }
    try {
      return Long.parseLong(digits, 16);
    } catch (NumberFormatException e) {
      throw new InvalidRequestException(413, "a chunk is too long");
    }
  }

  private void skipTrailer() throws InvalidRequestException {
    int maxLength = HeadScanner.MAX_FIELDS;
    for (String line = line(maxLength); !line.isEmpty(); line = line(maxLength)) {
      maxLength = Math.max(0, maxLength - line.length() - 2);
    }
  }

  /** Removes the next line and returns it without its CR LF. */
  private String line(int maxLength) throws InvalidRequestException {
    int length = 0;
    while (true) {
      while (received.length() < length + 2) {
        receive();
      }
      int at = received.from() + length;
      byte c = received.array()[at];
      if (c == '\r' && received.array()[at + 1] == '\n') {
        return new String(received.take(length + 2), 0, length, ISO_8859_1);
      }
      if (c == '\r' || c == '\n' || length == maxLength) {
        throw InvalidRequestException.malformed("the chunks of the body are malformed");
      }
      length++;
    }
  }

  private void receive() throws InvalidRequestException {
    if (!received.receive()) {
      throw InvalidRequestException.malformed("the request ended before its body was complete");
    }
  }
}
