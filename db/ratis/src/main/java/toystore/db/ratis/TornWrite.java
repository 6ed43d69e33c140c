package toystore.db.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;

/**
 * Distinguishes a write that a crash interrupted from damage. Ratis does not record which entries
 * it has synced, so this class accepts only what an interrupted write leaves behind: the beginning
 * of an entry, and then nothing but zeros, or the end of the file. A short write can end after any
 * byte. Everything else counts as damage of an acknowledged entry.
 */
final class TornWrite {
  private static final int TERM_TAG = 0x08;
  private static final int INDEX_TAG = 0x10;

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
        && (written <= start + EntryFrame.MAX_LENGTH_BYTES
            || hasRightLength(bytes, entry, written));
  }

  /**
   * A damaged length can make an entry seem to reach beyond all later ones. But the message begins
   * with the term, the index and the length of its rest, so the two lengths must agree. The rest is
   * not examined, because a buyer's text can look like entries.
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
        // A field with the value 0 is absent.
        if (tag == expected) {
          fields.skipField(tag);
          tag = fields.readRawVarint32();
        }
      }
      return WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED
          && fields.readRawVarint32() + fields.getTotalBytesRead()
              == entry.end() - EntryFrame.CHECKSUM_BYTES - entry.message();
    } catch (IOException _) {
      // The write has ended within these fields, unless a number is malformed.
      return fields.getTotalBytesRead() == present;
    }
  }
}
