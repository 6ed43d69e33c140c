package toystore.db.raft.log;

import java.nio.ByteBuffer;
import toystore.db.raft.core.LogEntry;

/**
 * Classifies the bytes after the last valid record of the segment file to which entries were being
 * appended. Either a crash interrupted writes that were never synced, or a synced entry is damaged.
 * A member acknowledges an entry only after a sync. So it may discard unsynced entries, but it must
 * never discard a damaged entry that was synced.
 *
 * <p>A disk writes whole sectors. After a power loss, each sector that was not synced has either
 * its old or its new content, independently of the other sectors. The old content after the last
 * synced entry consists of zeros, because the file is preallocated with zeros. If the process was
 * killed but the power stayed on, no sector is lost, and at most the last write is cut short.
 *
 * <p>This class therefore accepts the bytes after the last valid record as unsynced if both of
 * these conditions hold:
 *
 * <ul>
 *   <li>No later {@link SyncMark} shows that the missing entry was synced. A segment in the older
 *       file format has no sync marks. In such a segment, any later intact entry is taken as
 *       evidence that the missing entry was synced.
 *   <li>The first invalid record looks like an interrupted write: it contains only zeros from some
 *       point to the end of a sector, or all of its bytes from some point on are missing.
 * </ul>
 */
final class TornTail {
  private static final int SECTOR_BYTES = 512;

  private final ByteBuffer bytes;
  private final int start;
  private final long missingIndex;
  private final int dataEnd;

  /**
   * Creates a classifier for the end of this file content.
   *
   * @param start the offset after the last valid record
   * @param missingIndex the index that the next entry would have
   */
  TornTail(ByteBuffer bytes, int start, long missingIndex) {
    this.bytes = bytes;
    this.start = start;
    this.missingIndex = missingIndex;
    this.dataEnd = Zeros.endOfData(bytes, start, bytes.limit());
  }

  /**
   * Returns true if the bytes are an interrupted write that was never synced, and false if they are
   * damage.
   *
   * @param marks whether the segment has the file format with sync marks
   * @param secret the random number with which the segment's sync marks are masked
   */
  boolean wasNeverSynced(boolean marks, long secret) {
    boolean synced =
        marks
            ? SyncMark.isBetween(bytes, start, dataEnd, missingIndex, secret)
            : RecordExtent.firstEntry(bytes, start, dataEnd, missingIndex) != null;
    return !synced && isInterruptedWrite();
  }

  private boolean isInterruptedWrite() {
    if (isLost(start)) {
      return true;
    }
    RecordExtent record = RecordExtent.at(bytes, start);
    if (record == null) {
      // The record's length prefix is itself incomplete.
      return lacksBytesBefore(start + LogEntry.MAX_VARINT_BYTES);
    }
    return !record.isInvalid()
        && isExpected(record)
        && lacksBytesBefore(record.end())
        && !hasFlippedBitInLength(record)
        && !contradictsItsChecksum(record);
  }

  /**
   * Returns whether all bytes from this offset to the end of its sector are zero, as they are if
   * the write never reached that sector.
   */
  private boolean isLost(int offset) {
    int sectorEnd = (offset / SECTOR_BYTES + 1) * SECTOR_BYTES;
    return Zeros.allZero(bytes, offset, Math.max(offset, Math.min(sectorEnd, bytes.limit())));
  }

  /**
   * Returns whether some bytes before the offset {@code end} appear never to have been written.
   * That is so in two cases: the file contains only zeros from some point before {@code end} on, or
   * a whole sector between the last valid record and {@code end} contains only zeros.
   */
  private boolean lacksBytesBefore(int end) {
    return dataEnd < end || losesSectorBefore(end);
  }

  private boolean losesSectorBefore(int end) {
    int sector = (start / SECTOR_BYTES + 1) * SECTOR_BYTES;
    while (sector < end && !isLost(sector)) {
      sector += SECTOR_BYTES;
    }
    return sector < end;
  }

  /**
   * Returns whether the record could be the next record of the log: a sync mark, or the entry with
   * the missing index. Examines only the bytes in the record's first sector. Returns true if these
   * bytes are too few to contain the entry's index.
   */
  private boolean isExpected(RecordExtent record) {
    int firstSectorEnd = Math.min((start / SECTOR_BYTES + 1) * SECTOR_BYTES, dataEnd);
    return SyncMark.hasLength(record.length())
        || record.bodyStart() + RecordExtent.ENTRY_HEADER_BYTES > firstSectorEnd
        || record.isEntryWithIndex(bytes, missingIndex, missingIndex);
  }

  /**
   * Returns whether flipping one bit of the record's length prefix yields a complete record with a
   * correct checksum. Such a record was written completely, and only seems to be cut off because
   * its length is damaged.
   */
  private boolean hasFlippedBitInLength(RecordExtent record) {
    for (int offset = start; offset < record.bodyStart(); offset++) {
      byte damaged = bytes.get(offset);
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        bytes.put(offset, (byte) (damaged ^ (1 << bit)));
        RecordExtent repaired = RecordExtent.at(bytes, start);
        boolean whole = repaired != null && repaired.isWhole(bytes);
        bytes.put(offset, damaged);
        if (whole) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether a record that is cut off inside its checksum is damaged. The record is damaged
   * if the checksum bytes that are present differ from the checksum that is computed from the
   * record. After an interrupted write, these bytes would match, unless a sector of the record was
   * lost too. So this method returns false if such a sector was lost.
   */
  private boolean contradictsItsChecksum(RecordExtent record) {
    if (dataEnd <= record.checksumStart() || losesSectorBefore(record.end())) {
      return false;
    }
    int missingBits = Byte.SIZE * (record.end() - dataEnd);
    return record.checksum(bytes) >>> missingBits
        != bytes.getInt(record.checksumStart()) >>> missingBits;
  }
}
