package toystore.db.raft.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.UncachedReader;
import toystore.db.raft.core.LogEntry;

/**
 * Reads a whole {@link Segment} file and verifies every record, for example when a member starts.
 *
 * <p>The <i>base</i> of a reader is the log position before the first entry that it reads. A {@link
 * SyncMark} is a record between entries that says up to which index the log was durable. Each mark
 * is masked with a random <i>secret</i> from the segment's header, so that the bytes of a command
 * cannot imitate a mark.
 */
final class SegmentReader {
  private static final System.Logger LOG = System.getLogger(SegmentReader.class.getName());

  static final byte[] MAGIC = "ToyLog02".getBytes(StandardCharsets.US_ASCII);

  /** The magic bytes of the first, older file format, which has no {@link SyncMark}s. */
  private static final byte[] FIRST_MAGIC = "ToyLog01".getBytes(StandardCharsets.US_ASCII);

  private final SegmentName name;
  private final ByteBuffer bytes;
  private final LogPosition base;
  private final int start;
  private final long secret;
  private final SegmentIndex index;

  /**
   * Creates a reader that has not read any entry yet.
   *
   * @param base the log position before the first entry to read
   * @param start the file offset at which reading begins
   * @param secret the secret with which the segment's {@link SyncMark}s are masked
   */
  private SegmentReader(
      SegmentName name, ByteBuffer bytes, LogPosition base, int start, long secret) {
    this.name = name;
    this.bytes = bytes;
    this.base = base;
    this.start = start;
    this.secret = secret;
    this.index = new SegmentIndex(start);
  }

  private static SegmentReader afterHeader(SegmentName name, ByteBuffer bytes) throws IOException {
    if (!hasMagic(bytes, MAGIC) && !hasMagic(bytes, FIRST_MAGIC)) {
      throw new IOException("it is not a segment of a log, or was written by another version");
    }
    LogEntry.Header header = LogEntry.readHeader(bytes.position(MAGIC.length));
    if (header == null || !header.isSegmentHeader() || header.index() != name.firstIndex() - 1) {
      throw new IOException("it has no header that matches the first entry " + name.firstIndex());
    }
    LogPosition base = new LogPosition(header.term(), header.index());
    boolean hasSecret = header.end() - header.commandStart() > LogEntry.CHECKSUM_BYTES;
    long secret = hasSecret ? bytes.getLong(header.commandStart()) : SyncMark.NO_SECRET;
    return new SegmentReader(name, bytes, base, header.end(), secret);
  }

  private static boolean hasMagic(ByteBuffer bytes, byte[] magic) {
    return bytes.limit() >= magic.length
        && bytes.slice(0, magic.length).equals(ByteBuffer.wrap(magic));
  }

  /**
   * Reads a segment whose content was synced.
   *
   * @throws IOException if anything in the file is missing or damaged
   */
  static SegmentReader read(SegmentName name) throws IOException {
    return readSynced(name, StoredFiles.read(name.file()));
  }

  /** Like {@link #read(SegmentName)}, but does not use the page cache of the operating system. */
  static SegmentReader readFromDisk(SegmentName name) throws IOException {
    byte[] content;
    try {
      content = UncachedReader.read(name.file());
    } catch (IOException e) {
      throw StoredFiles.damageShownBy(e, name.file());
    }
    return readSynced(name, content);
  }

  private static SegmentReader readSynced(SegmentName name, byte[] content) throws IOException {
    try {
      return read(name, ByteBuffer.wrap(content));
    } catch (IOException e) {
      throw damaged(name, e);
    }
  }

  private static SegmentReader read(SegmentName name, ByteBuffer bytes) throws IOException {
    SegmentReader reader = afterHeader(name, bytes);
    reader.readEntries();
    reader.requireLastEntry();
    return reader;
  }

  private void requireLastEntry() throws IOException {
    if (!name.open() && lastIndex() != name.lastIndex()) {
      throw new IOException(
          "its last entry has index " + lastIndex() + ", but its name says " + name.lastIndex());
    }
  }

  /**
   * Reads a segment that may end with writes that a crash interrupted. Ignores everything from the
   * first incomplete record on, if that record was never synced.
   *
   * @throws IOException if a synced entry is missing or damaged
   */
  static SegmentReader readAfterCrash(SegmentName name) throws IOException {
    try {
      SegmentReader reader = afterHeader(name, padded(name));
      reader.readSyncedEntries();
      return reader;
    } catch (IOException e) {
      throw damaged(name, e);
    }
  }

  /**
   * Reads the content of a file, and appends four zero bytes. A power loss may cut trailing zero
   * bytes off the file, including zeros that were the last bytes of a record's checksum. The
   * appended bytes restore these zeros.
   */
  private static ByteBuffer padded(SegmentName name) throws IOException {
    byte[] content = StoredFiles.read(name.file());
    return ByteBuffer.wrap(Arrays.copyOf(content, content.length + LogEntry.CHECKSUM_BYTES));
  }

  /**
   * Reads the entries after the last damaged record of a segment.
   *
   * <p>The returned reader needs a base, that is, the term and the index of the entry before its
   * first entry. If the damage has destroyed no entry, for example because it lies in a {@link
   * SyncMark}, the base is the entry before the damage. Otherwise, the term of the destroyed entry
   * is unknown. The first intact entry after the damage then becomes the base, and is itself left
   * out.
   *
   * <p>The command in a damaged record can contain bytes that look like entries. So this method
   * accepts a run of consecutive entries as real in only three cases: the run directly follows the
   * segment's header, a valid sync mark lies inside the run or directly before it, or only zeros
   * follow the run.
   *
   * @param previous the position of the last intact entry before this segment, or null if it is
   *     unknown
   * @throws IOException if no intact entry follows the damage
   */
  static SegmentReader readAfterDamage(SegmentName name, @Nullable LogPosition previous)
      throws IOException {
    ByteBuffer bytes = padded(name);
    int end = Zeros.endOfData(bytes, 0, bytes.limit());
    int offset = 0;
    long firstIndex = name.firstIndex();
    LogPosition known = previous;
    int headerEnd = -1;
    long secret;
    try {
      SegmentReader header = afterHeader(name, bytes);
      headerEnd = header.start;
      secret = header.secret;
    } catch (IOException _) {
      // The header is damaged, so the secret is unknown. Use a new random secret, which matches no
      // sync mark in the file.
      secret = SyncMark.newSecret();
    }
    while (true) {
      RecordExtent record = RecordExtent.firstEntry(bytes, offset, end, firstIndex);
      LogEntry.Header entry =
          record == null ? null : LogEntry.readHeader(bytes.position(record.start()));
      if (entry == null) {
        throw new IOException("no intact entry follows the damage in " + name.file());
      }
      SegmentReader reader =
          known != null && entry.index() == known.index() + 1 && entry.term() >= known.term()
              ? new SegmentReader(name, bytes, known, entry.start(), secret)
              : new SegmentReader(
                  name, bytes, new LogPosition(entry.term(), entry.index()), entry.end(), secret);
      boolean isLast = reader.tryReadToEnd();
      int runEnd = reader.index.end();
      if (entry.start() == headerEnd
          || runEnd >= end
          || SyncMark.isBetween(
              bytes, entry.start() - SyncMark.BYTES, runEnd, name.firstIndex(), secret)) {
        if (isLast) {
          return reader;
        }
        firstIndex = reader.lastIndex() + 1;
        known = reader.last();
      }
      offset = runEnd + 1;
    }
  }

  /**
   * Reads entries up to the end of the segment. Returns false if it meets damage before the end.
   */
  private boolean tryReadToEnd() {
    try {
      readSyncedEntries();
      requireLastEntry();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Reads the entries before the first damaged record of a segment.
   *
   * @throws IOException if the beginning of the file is damaged
   */
  static SegmentReader readBeforeDamage(SegmentName name) throws IOException {
    SegmentReader reader = afterHeader(name, padded(name));
    try {
      reader.readEntries();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "{0}: {1}", name.file(), e.getMessage());
    }
    return reader;
  }

  private static IOException damaged(SegmentName name, IOException reason) {
    return new IOException(name.file() + " is damaged: " + reason.getMessage(), reason);
  }

  private void readSyncedEntries() throws IOException {
    try {
      readEntries();
    } catch (IOException e) {
      TornTail tail = new TornTail(bytes, index.end(), lastIndex() + 1);
      if (!name.open() || !tail.wasNeverSynced(hasMagic(bytes, MAGIC), secret)) {
        throw e;
      }
      LOG.log(
          Level.WARNING,
          "{0}: a crash interrupted writes that were not acknowledged; the log ends at entry {1}",
          name.file(),
          Long.toString(lastIndex()));
    }
  }

  private void readEntries() throws IOException {
    bytes.position(start);
    while (true) {
      int end = bytes.position();
      SyncMark.skipAll(bytes);
      index.skip(bytes.position() - end);
      LogEntry.Header entry = LogEntry.readHeader(bytes);
      if (entry == null) {
        break;
      }
      if (entry.isSegmentHeader()
          || entry.index() != lastIndex() + 1
          || entry.term() < lastTerm()) {
        throw new IOException("entry " + entry.index() + " follows entry " + lastIndex());
      }
      index.add(entry.term(), entry.size());
    }
    if (!Zeros.allZero(bytes, index.end(), bytes.limit())) {
      throw new IOException("bytes other than zero follow entry " + lastIndex());
    }
  }

  /** The term of the last entry, or of the entry before this segment if it is empty. */
  long lastTerm() {
    return index.count() == 0 ? base.term() : index.term(index.count() - 1);
  }

  LogPosition base() {
    return base;
  }

  /** The position of the last entry, or the base if there is none. */
  LogPosition last() {
    return new LogPosition(lastTerm(), lastIndex());
  }

  long lastIndex() {
    return base.index() + index.count();
  }

  /** The term and the offset of each entry in the file. */
  SegmentIndex index() {
    return index;
  }

  long secret() {
    return secret;
  }

  /** Returns whether the file has the first, older format, which has no sync marks. */
  boolean isFirstFormat() {
    return hasMagic(bytes, FIRST_MAGIC);
  }

  /** The length of the file. */
  int length() {
    return bytes.limit();
  }

  /**
   * Builds, in memory, the content of a new segment file in the current format, and returns a
   * reader of that content. The content has a header with this reader's base, followed by the
   * entries that this reader has read.
   */
  SegmentReader copy() throws IOException {
    // A segment from a release before 1.3.0 has no secret, so its copy gets a new secret. The
    // copied sync marks are not masked with that secret, so readers ignore them. This is harmless,
    // because the next mark that is appended reports the same entries as durable.
    long next = secret == SyncMark.NO_SECRET ? SyncMark.newSecret() : secret;
    byte[] header = LogEntry.segmentHeader(base.term(), base.index(), next).encoded();
    ByteBuffer copy = ByteBuffer.allocate(MAGIC.length + header.length + index.end() - start);
    copy.put(MAGIC).put(header).put(bytes.slice(start, index.end() - start)).flip();
    return read(name.openSibling(base.index() + 1), copy);
  }

  /** The bytes of the file. */
  ByteBuffer content() {
    return bytes.duplicate().rewind();
  }
}
