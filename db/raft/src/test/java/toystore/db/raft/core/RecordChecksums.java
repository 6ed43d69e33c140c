package toystore.db.raft.core;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Gives changed log records valid checksums, so that tests reach the checks behind these. */
public final class RecordChecksums {
  private RecordChecksums() {}

  /** Corrects the checksums of all records from this offset on, as far as their lengths lead. */
  public static void correct(byte[] bytes, int firstRecord) {
    int start = firstRecord;
    while (start < bytes.length) {
      int body = start;
      long length = 0;
      int shift = 0;
      do {
        length |= (bytes[body] & 0x7fL) << shift;
        shift += 7;
      } while (bytes[body++] < 0 && body < bytes.length && shift < Integer.SIZE);
      long end = body + length;
      if (length == 0 || end > bytes.length - Integer.BYTES) {
        return;
      }
      CRC32C crc = new CRC32C();
      crc.update(bytes, start, (int) end - start);
      ByteBuffer.wrap(bytes).putInt((int) end, (int) crc.getValue());
      start = (int) end + Integer.BYTES;
    }
  }
}
