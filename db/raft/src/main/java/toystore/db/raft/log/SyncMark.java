package toystore.db.raft.log;

import java.nio.ByteBuffer;
import java.util.UUID;
import toystore.db.log.Checksum;
import toystore.db.raft.core.LogEntry;

/**
 * A record in a segment file that contains the index of the last entry that was durable when the
 * record was written. After a crash, marks distinguish damage from writes that were never synced:
 * if an entry is missing although a later mark covers it, the disk has lost a synced entry.
 *
 * <p>A mark has the same framing as an entry: a length, a body and a CRC-32C of both. The body is
 * the index, in eight bytes. The body of an entry is always longer.
 *
 * <p>After a lost sector, a reader must search for marks, and a buyer's text can look like one. So
 * the index is stored XOR a random secret, which the header of the segment contains.
 */
final class SyncMark {
  private static final int BODY_BYTES = Long.BYTES;

  /** The size of a mark in the file. */
  static final int BYTES = 1 + BODY_BYTES + LogEntry.CHECKSUM_BYTES;

  /** The secret of a segment that a release before 1.3.0 has created. */
  static final long NO_SECRET = 0;

  private SyncMark() {}

  /** The secret is positive, because a record with a negative body is no mark. */
  static long newSecret() {
    // These are 62 bits from a secure source.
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

  /** Whether a mark with this secret and at least this index starts between two offsets. */
  static boolean isBetween(ByteBuffer bytes, int start, int end, long minIndex, long secret) {
    for (int offset = Math.max(0, start); offset < end; offset++) {
      long index = read(bytes, offset) ^ secret;
      // No file has more entries than bytes. With a wrong secret, the index is far too high.
      if (index >= minIndex && index <= minIndex + bytes.limit()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the body of the mark at this offset, or -1 if no mark starts there. */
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
