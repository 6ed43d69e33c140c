package toystore.db.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The checksum of stored records and blocks. */
public final class Checksum {
  private Checksum() {}

  /** Returns the CRC-32C of the buffer's remaining bytes, and advances the buffer to its limit. */
  public static int of(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
