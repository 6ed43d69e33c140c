package toystore.db.ratis;

import java.nio.ByteBuffer;

/**
 * Distinguishes a write that a crash interrupted from damage. Ratis does not record which entries
 * it has synced, so this class accepts only what an interrupted write leaves behind: the beginning
 * of an entry, and then nothing but zeros, or the end of the file. A short write can end after any
 * byte. Everything else counts as damage of an acknowledged entry.
 */
final class TornWrite {
  /** The first byte of each entry's message. Looking for it spares most checksums. */
  private static final byte TERM_TAG = 0x08;

  private TornWrite() {}

  /**
   * Whether an interrupted write begins at this offset.
   *
   * @param bytes the whole file
   * @param start the end of the last intact entry
   */
  static boolean isAt(ByteBuffer bytes, int start) {
    int written = EntryFrame.endOfWritten(bytes);
    if (written <= start) {
      return true;
    }
    EntryFrame entry = EntryFrame.at(bytes, start);
    return entry.end() > written
        && !entry.contradictsItsChecksum(bytes, written)
        && !isIntactButForItsLength(bytes, start, written)
        && !hasLaterEntry(bytes, start, written);
  }

  /** A damaged length can make an entry seem to reach beyond all later ones. */
  private static boolean hasLaterEntry(ByteBuffer bytes, int start, int written) {
    for (int offset = start + 1; offset < written; offset++) {
      EntryFrame later = EntryFrame.at(bytes, offset);
      if (later.message() >= 0
          && later.message() < written
          && bytes.get(later.message()) == TERM_TAG
          && later.isIntact(bytes)) {
        return true;
      }
    }
    return false;
  }

  /** If the length of an intact entry is damaged, the entry can look like an interrupted write. */
  private static boolean isIntactButForItsLength(ByteBuffer bytes, int start, int written) {
    // The checksum may end with zeros.
    int lastEnd = Math.min(written + EntryFrame.CHECKSUM_BYTES, bytes.limit());
    for (int end = written; end <= lastEnd; end++) {
      for (int digits = 1; digits <= EntryFrame.MAX_LENGTH_BYTES; digits++) {
        int length = end - EntryFrame.CHECKSUM_BYTES - digits - start;
        if (length > 0 && withLength(bytes, start, end, length, digits)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean withLength(ByteBuffer bytes, int start, int end, int length, int digits) {
    ByteBuffer repaired = ByteBuffer.allocate(end - start).put(0, bytes, start, end - start);
    for (int i = 0; i < digits; i++) {
      int more = i < digits - 1 ? 0x80 : 0;
      repaired.put(i, (byte) (((length >> (7 * i)) & 0x7f) | more));
    }
    return new EntryFrame(0, digits, end - start).isIntact(repaired);
  }
}
