package toystore.db.raft.log;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;
import toystore.db.raft.core.LogEntry;

/**
 * The start and the end of a record in a segment file, computed from the encoded length of the
 * record. The file may contain only a part of the record.
 *
 * @param length length of the record's body in bytes; negative if the encoded length is invalid
 * @param end offset of the next record, possibly after the end of the file
 */
record RecordExtent(int start, int length, int end) {
  /**
   * The size of the fields with which the body of an entry begins: the kind, the term and the
   * index.
   */
  static final int ENTRY_HEADER_BYTES = 1 + 2 * Long.BYTES;

  /**
   * Returns the extent of the record that starts at this offset.
   *
   * @return null if the encoded length is incomplete, because a crash cut off the file or the last
   *     write
   */
  static @Nullable RecordExtent at(ByteBuffer bytes, int start) {
    int length = 0;
    for (int i = 0; i < LogEntry.MAX_VARINT_BYTES; i++) {
      if (start + i >= bytes.limit()) {
        return null;
      }
      byte next = bytes.get(start + i);
      length |= (next & 0x7f) << (7 * i);
      if (next >= 0) {
        // A varint of several bytes never ends in a zero byte; a zero there means that the byte was
        // not written.
        if (next == 0 && i > 0) {
          return null;
        }
        long end = start + i + 1L + length + LogEntry.CHECKSUM_BYTES;
        return length < 0 || end > Integer.MAX_VALUE
            ? invalid(start)
            : new RecordExtent(start, length, (int) end);
      }
    }
    return invalid(start);
  }

  /**
   * Returns the first complete entry that starts at an offset in {@code [start, end)} and has an
   * index of at least {@code minIndex}. Returns null if there is none.
   */
  static @Nullable RecordExtent firstEntry(ByteBuffer bytes, int start, int end, long minIndex) {
    // An upper bound for plausible indexes: a file cannot contain more entries than it has bytes.
    long maxIndex = minIndex + bytes.limit();
    for (int offset = start; offset < end; offset++) {
      RecordExtent record = at(bytes, offset);
      // Check the kind and the index first, because the checksum takes long to compute.
      if (record != null
          && record.isEntryWithIndex(bytes, minIndex, maxIndex)
          && record.isWhole(bytes)) {
        return record;
      }
    }
    return null;
  }

  private static RecordExtent invalid(int start) {
    return new RecordExtent(start, -1, start);
  }

  boolean isInvalid() {
    return length < 0;
  }

  int bodyStart() {
    return checksumStart() - length;
  }

  int checksumStart() {
    return end - LogEntry.CHECKSUM_BYTES;
  }

  /**
   * Returns whether the record's first fields describe an entry with an index in {@code [min,
   * max]}. Does not verify the checksum.
   */
  boolean isEntryWithIndex(ByteBuffer bytes, long min, long max) {
    if (length < ENTRY_HEADER_BYTES || bodyStart() + ENTRY_HEADER_BYTES > bytes.limit()) {
      return false;
    }
    long index = bytes.getLong(bodyStart() + 1 + Long.BYTES);
    return index >= min && index <= max && LogEntry.isKindOfEntry(bytes.get(bodyStart()));
  }

  /** Whether the whole record is present and its checksum is right. */
  boolean isWhole(ByteBuffer bytes) {
    return !isInvalid() && end <= bytes.limit() && checksum(bytes) == bytes.getInt(checksumStart());
  }

  /** Computes the checksum of the length and the body. */
  int checksum(ByteBuffer bytes) {
    return Checksum.of(bytes.slice(start, checksumStart() - start));
  }
}
