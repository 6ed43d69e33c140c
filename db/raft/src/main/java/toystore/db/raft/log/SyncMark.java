package toystore.db.raft.log;

import java.nio.ByteBuffer;
import java.util.UUID;
import toystore.db.log.Checksum;
import toystore.db.raft.core.LogEntry;

/**
 * A record in a segment file of the Raft log. It contains the index of the last entry that was
 * durable when the record was written. After a crash, these marks distinguish damage from writes
 * that were never synced: if an entry is missing although a later mark says that it was durable,
 * the disk has lost a synced entry.
 *
 * <p>A mark has the same framing as an entry: a length, a body and a CRC-32C of both. The body is
 * the index, in eight bytes. The body of an entry is always longer.
 *
 * <p>If a disk sector is lost, the record boundaries after it are unknown, so a reader must search
 * byte by byte for marks. Text that a buyer has entered is stored in entries, and could imitate a
 * mark. To prevent that, a mark stores its index XORed with a random secret. The header of the
 * segment contains the secret.
 */
final class SyncMark {
  private static final int BODY_BYTES = Long.BYTES;

  /** The size of a mark in the file. */
  static final int BYTES = 1 + BODY_BYTES + LogEntry.CHECKSUM_BYTES;

  /**
   * The value that stands in for the secret if a segment's header has none. Releases before 1.3.0
   * created such segments.
   */
  static final long NO_SECRET = 0;

  private SyncMark() {}

  /**
   * Returns a new random secret. The secret is never negative, so an index XORed with it is not
   * negative either. That is required, because this class does not recognize a mark whose stored
   * number is negative.
   */
  static long newSecret() {
    // The low half of a random UUID contains 62 bits from a secure random number generator.
    return UUID.randomUUID().getLeastSignificantBits() & Long.MAX_VALUE;
  }

  static void write(ByteBuffer to, long syncedIndex, long secret) {
    int start = to.position();
    to.put((byte) BODY_BYTES).putLong(syncedIndex ^ secret);
    to.putInt(checksum(to, start));
  }

  /** Whether a record with a body of this length is a mark. */
  static boolean hasLength(int length) {
    return length == BODY_BYTES;
  }

  /**
   * Returns whether a mark with this secret and an index of at least {@code minIndex} starts at an
   * offset in {@code [start, end)}.
   */
  static boolean isBetween(ByteBuffer bytes, int start, int end, long minIndex, long secret) {
    for (int offset = Math.max(0, start); offset < end; offset++) {
      long index = read(bytes, offset) ^ secret;
      // Accept only a plausible index. A file cannot contain more entries than it has bytes, which
      // gives the upper bound. An imitated mark lacks the right secret, so it decodes to a far
      // higher index.
      if (index >= minIndex && index <= minIndex + bytes.limit()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the index in the mark at this offset, still XORed with the secret. Returns -1 if no
   * mark starts at this offset.
   */
  private static long read(ByteBuffer from, int start) {
    return start + BYTES <= from.limit()
            && from.get(start) == BODY_BYTES
            && from.getInt(start + 1 + BODY_BYTES) == checksum(from, start)
        ? from.getLong(start + 1)
        : -1;
  }

  /** Moves the position of the buffer to the next byte that does not belong to a mark. */
  static void skipAll(ByteBuffer from) {
    while (read(from, from.position()) >= 0) {
      from.position(from.position() + BYTES);
    }
  }

  private static int checksum(ByteBuffer bytes, int start) {
    return Checksum.of(bytes.slice(start, 1 + BODY_BYTES));
  }
}
