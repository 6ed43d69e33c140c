package toystore.db.ratis;

import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;

/**
 * The position of one entry in a segment file of a Ratis log. An entry consists of the length of
 * its protobuf message as a varint, the message, and a four-byte CRC-32C of the length and the
 * message. After the last entry, the file contains only zeros.
 *
 * @param start the offset of the entry in the file
 * @param message the offset of the message, or -1 if the length is unreadable
 * @param end the offset after the entry, which may be after the end of the file
 */
record EntryFrame(int start, int message, int end) {
  static final int CHECKSUM_BYTES = 4;
  static final int MAX_LENGTH_BYTES = 5;

  /**
   * Reads the length of the entry that begins at {@code start}, and returns the offsets of that
   * entry.
   */
  static EntryFrame at(ByteBuffer bytes, int start) {
    long length = 0;
    for (int i = 0; i < MAX_LENGTH_BYTES && start + i < bytes.limit(); i++) {
      byte next = bytes.get(start + i);
      length |= (next & 0x7fL) << (7 * i);
      if (next >= 0) {
        int message = start + i + 1;
        long end = message + length + CHECKSUM_BYTES;
        return end > Integer.MAX_VALUE
            ? new EntryFrame(start, -1, Integer.MAX_VALUE)
            : new EntryFrame(start, message, (int) end);
      }
    }
    return new EntryFrame(start, -1, Integer.MAX_VALUE);
  }

  /** Returns the entry, or null unless the whole entry is in the file and matches its checksum. */
  @Nullable LogEntryProto intactEntry(ByteBuffer bytes) {
    if (message < 0 || end > bytes.limit() || contradictsItsChecksum(bytes, end)) {
      return null;
    }
    try {
      return LogEntryProto.parseFrom(bytes.slice(message, end - CHECKSUM_BYTES - message));
    } catch (InvalidProtocolBufferException _) {
      return null;
    }
  }

  /**
   * Returns whether the stored checksum differs from the checksum of the entry's bytes. A crash may
   * have cut the stored checksum short, so only its bytes before the offset {@code written} are
   * compared. Returns false if no byte of the checksum lies before that offset.
   */
  boolean contradictsItsChecksum(ByteBuffer bytes, int written) {
    int checksum = end - CHECKSUM_BYTES;
    if (written <= checksum) {
      return false;
    }
    int crc = Checksum.of(bytes.slice(start, checksum - start));
    ByteBuffer expected = ByteBuffer.allocate(CHECKSUM_BYTES).putInt(0, crc);
    return !expected.limit(written - checksum).equals(bytes.slice(checksum, written - checksum));
  }

  /** Returns the offset after the last byte that is not zero. */
  static int endOfWritten(ByteBuffer bytes) {
    int end = bytes.limit();
    while (end > 0 && bytes.get(end - 1) == 0) {
      end--;
    }
    return end;
  }
}
