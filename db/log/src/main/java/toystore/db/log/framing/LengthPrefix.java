package toystore.db.log.framing;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The length prefix of the frames of one protocol. The prefix is a length in bytes, encoded as four
 * bytes in big-endian order. Each protocol sets limits for this length, and defines which bytes of
 * a frame the length includes.
 *
 * @param min the smallest length that the protocol allows, in bytes
 * @param max the largest length that the protocol allows, in bytes
 */
public record LengthPrefix(int min, int max) {
  /** The size of the length prefix itself, in bytes. */
  public static final int BYTES = Integer.BYTES;

  public LengthPrefix {
    if (min < 0 || max < min) {
      throw new IllegalArgumentException("invalid limits of a length: " + min + " and " + max);
    }
  }

  /**
   * Allocates a buffer for one frame and writes the length prefix.
   *
   * @param length the length that the prefix states, in bytes
   * @param uncounted the number of bytes that follow the prefix but are not included in {@code
   *     length}
   * @return a buffer that has room for exactly this frame, and whose position is after the prefix
   * @throws IOException if {@code length} exceeds the maximum
   */
  public ByteBuffer allocate(int length, int uncounted) throws IOException {
    if (length > max) {
      throw new IOException("a message of " + length + " bytes is too long: the limit is " + max);
    }
    return ByteBuffer.allocate(BYTES + uncounted + length).putInt(length);
  }

  /**
   * Decodes the length prefix at the beginning of an array.
   *
   * @throws IOException if the length is outside the limits, which shows that the peer uses another
   *     protocol
   */
  public int decode(byte[] prefix) throws IOException {
    int length = ByteBuffer.wrap(prefix, 0, BYTES).getInt();
    if (length < min || length > max) {
      throw new IOException(
          "not a frame: a length of "
              + Integer.toUnsignedString(length)
              + " bytes is not between "
              + min
              + " and "
              + max);
    }
    return length;
  }
}
