package toystore.db.raft.log;

import java.nio.ByteBuffer;

/**
 * Supplies and detects the zero bytes that follow the data in a segment file of the Raft log. These
 * zeros reserve space for later entries.
 */
final class Zeros {
  /**
   * A chunk of 16 KiB of zeros, which is written repeatedly to reserve space. The chunk is small on
   * purpose. The page cache keeps the bytes of one write together as one block, and later writes
   * into the reserved space are faster if these blocks are small.
   */
  private static final ByteBuffer CHUNK = ByteBuffer.allocateDirect(16 << 10).asReadOnlyBuffer();

  private Zeros() {}

  /**
   * Returns a read-only buffer of zeros. Its length is {@code wanted}, but at most the size of one
   * chunk.
   */
  static ByteBuffer chunk(long wanted) {
    return CHUNK.slice(0, (int) Math.min(CHUNK.capacity(), wanted));
  }

  /** Returns whether all bytes in {@code [start, end)} are zero. */
  static boolean allZero(ByteBuffer bytes, int start, int end) {
    return endOfData(bytes, start, end) == start;
  }

  /** The offset after the last byte that is not zero, or {@code start} if there is none. */
  static int endOfData(ByteBuffer bytes, int start, int end) {
    int dataEnd = end;
    while (dataEnd > start) {
      ByteBuffer zeros = chunk(dataEnd - (long) start);
      int chunkStart = dataEnd - zeros.remaining();
      if (!bytes.slice(chunkStart, zeros.remaining()).equals(zeros)) {
        while (bytes.get(dataEnd - 1) == 0) {
          dataEnd--;
        }
        return dataEnd;
      }
      dataEnd = chunkStart;
    }
    return start;
  }
}
