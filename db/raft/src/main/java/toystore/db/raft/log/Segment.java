package toystore.db.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.raft.core.LogEntry;

/**
 * One file of a Raft log. The file contains, in this order:
 *
 * <ol>
 *   <li>eight magic bytes, which identify the format;
 *   <li>a header record with the segment's <i>base</i>, which is the log position before its first
 *       entry;
 *   <li>the entries, some of them preceded by a {@link SyncMark}, which records up to which index
 *       the log was durable;
 *   <li>zeros that reserve space for further entries.
 * </ol>
 *
 * <p>The last segment of a log is <i>open</i>: entries are appended to it until the next segment is
 * created. The earlier segments are <i>finished</i>. {@link SegmentName} describes the file names.
 *
 * <p>Not thread-safe.
 */
public final class Segment {
  /** Name of a segment file that is being created. */
  static final String TEMPORARY_NAME = "new-segment";

  private final LogPosition base;
  private SegmentFile file;
  private final SegmentIndex index;
  private final long secret;
  private boolean open;

  /** The log index that the most recent sync mark reports as durable. */
  private long markedIndex;

  /**
   * Whether the file has the old format {@code ToyLog01}. That format has no sync marks, so none
   * may be appended to the file.
   */
  private boolean firstFormat;

  private Segment(
      LogPosition base, SegmentFile file, SegmentIndex index, long secret, boolean open) {
    this.base = base;
    this.file = file;
    this.index = index;
    this.secret = secret;
    this.open = open;
    this.markedIndex = base.index();
  }

  /** Creates a segment without entries. After a crash, the file is either complete or absent. */
  static Segment create(Path directory, LogPosition base) throws IOException {
    long secret = SyncMark.newSecret();
    byte[] header = LogEntry.segmentHeader(base.term(), base.index(), secret).encoded();
    ByteBuffer bytes = ByteBuffer.allocate(SegmentReader.MAGIC.length + header.length);
    bytes.put(SegmentReader.MAGIC).put(header).flip();
    SegmentIndex index = new SegmentIndex(bytes.limit());
    SegmentFile file = SegmentFile.create(directory.resolve(TEMPORARY_NAME));
    file.reserve(0, index.end());
    return new Segment(base, fill(file, base, bytes), index, secret, true);
  }

  /** Creates the file of an open segment. Replaces an existing file of this segment atomically. */
  private static SegmentFile createFile(Path directory, LogPosition base, ByteBuffer content)
      throws IOException {
    return fill(SegmentFile.create(directory.resolve(TEMPORARY_NAME)), base, content);
  }

  /**
   * Writes and syncs the content of a temporary file, and then gives the file the name of an open
   * segment.
   */
  private static SegmentFile fill(SegmentFile file, LogPosition base, ByteBuffer content)
      throws IOException {
    file.write(content, 0);
    file.sync(true);
    file.rename(SegmentName.ofOpen(base.index() + 1));
    return file;
  }

  /**
   * Reads and verifies a whole file whose content was synced.
   *
   * @throws IOException if anything in the file is missing or damaged
   */
  public static Segment read(SegmentName name) throws IOException {
    SegmentReader content = SegmentReader.read(name);
    SegmentFile file = new SegmentFile(name.file(), content.length());
    Segment segment =
        new Segment(content.base(), file, content.index(), content.secret(), name.open());
    segment.firstFormat = content.isFirstFormat();
    return segment;
  }

  /**
   * Reads the open segment after a crash, and replaces its file with a new copy. The copy leaves
   * out writes that the crash interrupted.
   *
   * <p>The old file is never used again, because its last sync may have failed. After a failed
   * sync, reads return cached content that is not on the disk, and a later sync of the same file
   * succeeds without writing this content.
   *
   * @throws IOException if a synced entry is missing or damaged
   * @throws LogStorageException if the new file cannot be written
   */
  public static Segment recover(SegmentName name) throws IOException {
    return copy(name, SegmentReader.readAfterCrash(name));
  }

  /**
   * Copies the entries after the last damaged record of the last segment to a new segment. Does not
   * change the damaged file.
   *
   * @throws IOException if no intact entry follows the damage
   * @throws LogStorageException if the new file cannot be written
   */
  public static Segment recoverAfterDamage(SegmentName name) throws IOException {
    return copy(name, SegmentReader.readAfterDamage(name, null));
  }

  private static Segment copy(SegmentName name, SegmentReader content) throws IOException {
    return copy(Objects.requireNonNull(name.file().getParent()), content);
  }

  static Segment copy(Path directory, SegmentReader content) throws IOException {
    SegmentReader copy = content.copy();
    try {
      SegmentFile file = createFile(directory, copy.base(), copy.content());
      return new Segment(copy.base(), file, copy.index(), copy.secret(), true);
    } catch (IOException e) {
      throw new LogStorageException("the log in " + directory + " cannot be written", e);
    }
  }

  /**
   * Returns the index of the last entry before the first damaged record. If the beginning of the
   * file is damaged, returns the index before the first entry of the segment.
   */
  public static long lastIndexBeforeDamage(SegmentName name) {
    try {
      return SegmentReader.readBeforeDamage(name).lastIndex();
    } catch (IOException e) {
      return name.firstIndex() - 1;
    }
  }

  /** The position before the first entry of this segment. */
  public LogPosition base() {
    return base;
  }

  /** The index of the last entry. If the segment is empty, the index of the entry before it. */
  public long lastIndex() {
    return base.index() + index.count();
  }

  boolean exists() {
    return file.exists();
  }

  boolean isOpen() {
    return open;
  }

  /** The size of the file in bytes, without the reserved space. */
  int size() {
    return index.end();
  }

  /** The term of an entry in this segment, or of the entry directly before this segment. */
  public long termAt(long entryIndex) {
    int number = numberOf(entryIndex);
    return number < 0 ? base.term() : index.term(number);
  }

  private int numberOf(long entryIndex) {
    return (int) (entryIndex - base.index()) - 1;
  }

  /**
   * Reads entries from this index on with a single read.
   *
   * @param maxBytes maximum size of all returned entries; the first entry may be larger
   */
  public List<LogEntry> entries(long firstIndex, int maxBytes) throws IOException {
    int first = numberOf(firstIndex);
    int end = first + 1;
    while (end < index.count() && index.endOf(end) - index.startOf(first) <= maxBytes) {
      end++;
    }
    ByteBuffer bytes = file.read(index.startOf(first), index.endOf(end - 1));
    List<LogEntry> entries = new ArrayList<>(end - first);
    for (long i = firstIndex; entries.size() < end - first; i++) {
      SyncMark.skipAll(bytes);
      LogEntry entry = LogEntry.read(bytes);
      if (entry == null || entry.index() != i) {
        throw new IOException(file + " no longer holds entry " + i + " where it was written");
      }
      entries.add(entry);
    }
    return entries;
  }

  /**
   * The size of an entry in this segment, in bytes, including a sync mark that directly follows it.
   */
  int entryBytes(long entryIndex) {
    int number = numberOf(entryIndex);
    return index.endOf(number) - index.startOf(number);
  }

  /**
   * Appends entries with a single write. Does not sync the file.
   *
   * @param syncedIndex index up to which the log is durable
   */
  void append(List<LogEntry> entries, long syncedIndex) throws IOException {
    int markBytes = syncedIndex > markedIndex ? SyncMark.BYTES : 0;
    int length = markBytes;
    for (LogEntry entry : entries) {
      length += entry.size();
    }
    file.reserve(index.end(), index.end() + (long) length);
    ByteBuffer bytes = ByteBuffer.allocate(length);
    if (markBytes > 0) {
      SyncMark.write(bytes, syncedIndex, secret);
    }
    entries.forEach(entry -> bytes.put(entry.encoded()));
    file.write(bytes.flip(), index.end());
    markedIndex = Math.max(markedIndex, syncedIndex);
    index.skip(markBytes);
    entries.forEach(entry -> index.add(entry.term(), entry.size()));
  }

  /** Syncs the file, so that all entries that were appended before this call are durable. */
  void sync() throws IOException {
    file.sync(false);
  }

  /**
   * Durably removes the entry at this index and all later ones. Replaces the file, because a crash
   * during a truncation could leave a part of the removed entries, which would look like damage.
   */
  void truncateFrom(long entryIndex) throws IOException {
    index.truncate(numberOf(entryIndex));
    markedIndex = Math.min(markedIndex, lastIndex());
    replaceFile();
  }

  /** Replaces the file of an open segment by a copy in the current format. */
  private void replaceFile() throws IOException {
    ByteBuffer content = file.read(0, index.end()).put(0, SegmentReader.MAGIC);
    file.close();
    file = createFile(file.directory(), base, content);
    firstFormat = false;
  }

  /**
   * Finishes this segment: cuts off the reserved space, syncs the file, and durably gives it the
   * name of a finished segment. No entry is appended afterwards.
   */
  public void finish() throws IOException {
    file.truncate(index.end());
    file.sync(true);
    file.rename(SegmentName.ofFull(base.index() + 1, lastIndex()));
    open = false;
    file.close();
  }

  /** Makes this segment the open segment again. */
  void reopen() throws IOException {
    file.rename(SegmentName.ofOpen(base.index() + 1));
    open = true;
    if (firstFormat) {
      replaceFile();
    }
  }

  /**
   * Reads the file of a finished segment from the disk and verifies it.
   *
   * @throws IOException if anything in the file is missing or damaged
   * @throws LogStorageException if the file cannot be read now
   */
  void verify() throws IOException {
    var _ = SegmentReader.readFromDisk(file.name(base.index() + 1, lastIndex()));
  }

  /** Deletes the file. The deletion is durable when this method returns. */
  void delete() throws IOException {
    file.delete();
  }

  public void close() {
    file.close();
  }
}
