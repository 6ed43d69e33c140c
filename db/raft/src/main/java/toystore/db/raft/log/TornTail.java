package toystore.db.raft.log;

import java.nio.ByteBuffer;
import toystore.db.raft.core.LogEntry;

/**
 * Decides what the bytes after the last valid record of an open segment are. Either a crash
 * interrupted writes that were never synced, or a synced entry is damaged. A member acknowledges an
 * entry only after a sync, so it may forget unsynced entries, but never a damaged one.
 *
 * <p>A disk writes sectors. After a power loss, each sector that was not synced has its old or its
 * new content, in any combination. The old content after the last synced entry is zeros. After a
 * killed process, the file ends with the first bytes of one write. The bytes after the last valid
 * record are therefore accepted as unsynced if both conditions hold:
 *
 * <ul>
 *   <li>Nothing proves that the missing entry was synced ({@link SyncMark}). A segment of the first
 *       format has no marks. There, any later entry counts as proof.
 *   <li>The next record lacks at least the rest of one sector, or everything from some byte on.
 * </ul>
 */
final class TornTail {
  private static final int SECTOR_BYTES = 512;

  private final ByteBuffer bytes;
  private final int start;
  private final long missingIndex;
  private final int written;

  /**
   * @param start the offset after the last valid record
   * @param missingIndex the index of the entry that would follow
   */
  TornTail(ByteBuffer bytes, int start, long missingIndex) {
    this.bytes = bytes;
    this.start = start;
    this.missingIndex = missingIndex;
    this.written = Zeros.endOfData(bytes, start, bytes.limit());
  }

  /**
   * Whether the missing entry was never synced.
   *
   * @param marks whether the segment contains sync marks
   * @param secret the secret of these marks
   */
  boolean wasNeverSynced(boolean marks, long secret) {
    boolean synced =
        marks
            ? SyncMark.isBetween(bytes, start, written, missingIndex, secret)
            : RecordExtent.firstEntry(bytes, start, written, missingIndex) != null;
    return !synced && isInterruptedWrite();
  }

  private boolean isInterruptedWrite() {
    if (isLost(start)) {
      return true;
    }
    RecordExtent record = RecordExtent.at(bytes, start);
    if (record == null) {
      // The length itself is incomplete.
      return lacksBytesBefore(start + LogEntry.MAX_VARINT_BYTES);
    }
    return !record.isInvalid()
        && isExpected(record)
        && lacksBytesBefore(record.end())
        && !hasFlippedBitInLength(record)
        && !contradictsItsChecksum(record);
  }

  /** Whether the sector of this byte contains only zeros from this byte on. */
  private boolean isLost(int offset) {
    int sectorEnd = (offset / SECTOR_BYTES + 1) * SECTOR_BYTES;
    return Zeros.fill(bytes, offset, Math.max(offset, Math.min(sectorEnd, bytes.limit())));
  }

  /** Whether the file ends before this offset, or a whole sector before this offset is lost. */
  private boolean lacksBytesBefore(int end) {
    return written < end || losesSectorBefore(end);
  }

  private boolean losesSectorBefore(int end) {
    int sector = (start / SECTOR_BYTES + 1) * SECTOR_BYTES;
    while (sector < end && !isLost(sector)) {
      sector += SECTOR_BYTES;
    }
    return sector < end;
  }

  /** Whether the beginning of the record, as far as its first sector shows it, is plausible. */
  private boolean isExpected(RecordExtent record) {
    int shown = Math.min((start / SECTOR_BYTES + 1) * SECTOR_BYTES, written);
    return SyncMark.hasLength(record.length())
        || record.bodyStart() + RecordExtent.ENTRY_HEADER_BYTES > shown
        || record.isEntryWithIndex(bytes, missingIndex, missingIndex);
  }

  /** Whether the record is complete and only seems to be longer, because its length is damaged. */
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
   * Whether the record lacks only the last bytes of its checksum, and the other bytes of the
   * checksum are wrong. An interrupted write does not cause this, unless it lost a sector too.
   */
  private boolean contradictsItsChecksum(RecordExtent record) {
    if (written <= record.checksumStart() || losesSectorBefore(record.end())) {
      return false;
    }
    int missingBits = Byte.SIZE * (record.end() - written);
    return record.checksum(bytes) >>> missingBits
        != bytes.getInt(record.checksumStart()) >>> missingBits;
  }
}
