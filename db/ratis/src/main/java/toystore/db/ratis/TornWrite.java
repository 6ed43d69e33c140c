package toystore.db.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;

/**
 * Distinguishes a write that a crash has interrupted from damage to a segment file. Ratis does not
 * record which entries it has synced, so this class can judge only by the bytes. An interrupted
 * write leaves the beginning of an entry, cut off after any byte, and followed only by zeros or by
 * the end of the file. Any other content is treated as damage to an acknowledged entry.
 */
final class TornWrite {
  private static final int TERM_TAG = 0x08;
  private static final int INDEX_TAG = 0x10;

  private TornWrite() {}

  /**
   * Returns whether the bytes from this offset on are the remains of an interrupted write.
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
        && (written <= start + EntryFrame.MAX_LENGTH_BYTES
            || hasRightLength(bytes, entry, written));
  }

  /**
   * Returns whether the length prefix of an incomplete entry is plausible.
   *
   * <p>A damaged length prefix can make an entry seem to extend past all later entries, so that it
   * looks like an interrupted write. To detect this, the method compares the prefix with a second
   * length: the entry's protobuf message begins with the term, the index and the length of its
   * payload. Searching the following bytes for intact entries would not be a reliable test, because
   * a command can contain text from a buyer that looks like an entry.
   */
  private static boolean hasRightLength(ByteBuffer bytes, EntryFrame entry, int written) {
    if (entry.message() < 0) {
      return false;
    }
    int present = written - entry.message();
    CodedInputStream fields = CodedInputStream.newInstance(bytes.slice(entry.message(), present));
    try {
      int tag = fields.readRawVarint32();
      for (int expected : new int[] {TERM_TAG, INDEX_TAG}) {
        // Protobuf omits a field whose value is 0, so the term or the index may be absent.
        if (tag == expected) {
          fields.skipField(tag);
          tag = fields.readRawVarint32();
        }
      }
      return WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED
          && fields.readRawVarint32() + fields.getTotalBytesRead()
              == entry.end() - EntryFrame.CHECKSUM_BYTES - entry.message();
    } catch (IOException _) {
      // If the parser has run out of bytes, the write was cut off within these fields. If bytes are
      // left, a varint is malformed, which is damage.
      return fields.getTotalBytesRead() == present;
    }
  }
}
