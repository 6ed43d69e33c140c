package toystore.db.raft.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.files.UninterruptibleFile;

/**
 * Reads and writes the bytes of a segment file. This class reserves space after the data by writing
 * zeros, because a sync is faster if it does not have to record a new file length.
 *
 * <p>Not thread-safe.
 */
final class SegmentFile {
  private static final int RESERVE_BYTES = 1 << 20;

  private Path path;
  private long reservedEnd;
  private @Nullable UninterruptibleFile opened;

  /**
   * Creates an object for an existing file. The file is opened when it is first used.
   *
   * @param length the length of the file in bytes
   */
  SegmentFile(Path path, long length) {
    this.path = path;
    this.reservedEnd = length;
  }

  /** Creates an empty file; replaces an existing one. */
  static SegmentFile create(Path path) throws IOException {
    SegmentFile file = new SegmentFile(path, 0);
    file.opened =
        UninterruptibleFile.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    return file;
  }

  private UninterruptibleFile opened() throws IOException {
    UninterruptibleFile known = opened;
    if (known == null) {
      known = UninterruptibleFile.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
      opened = known;
    }
    return known;
  }

  /** Reads the bytes from {@code start} to {@code end}. */
  ByteBuffer read(int start, int end) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(end - start);
    while (bytes.hasRemaining()) {
      if (opened().read(bytes, start + (long) bytes.position()) < 0) {
        throw new IOException(path + " has become shorter");
      }
    }
    return bytes.flip();
  }

  /** Writes bytes, but does not sync the file. */
  void write(ByteBuffer bytes, long start) throws IOException {
    opened().write(bytes, start);
  }

  /**
   * Extends the file with zeros if it is shorter than {@code neededEnd}.
   *
   * @param dataEnd offset at which the data in the file end
   * @param neededEnd offset up to which space is needed
   */
  void reserve(long dataEnd, long neededEnd) throws IOException {
    if (neededEnd <= reservedEnd) {
      return;
    }
    long newEnd = (neededEnd / RESERVE_BYTES + 1) * RESERVE_BYTES;
    long position = Math.max(reservedEnd, dataEnd);
    while (position < newEnd) {
      ByteBuffer zeros = Zeros.chunk(newEnd - position);
      int length = zeros.remaining();
      opened().write(zeros, position);
      position += length;
    }
    reservedEnd = newEnd;
  }

  /** Cuts off everything from this offset on. The new length is not synced. */
  void truncate(long end) throws IOException {
    opened().truncate(end);
    reservedEnd = end;
  }

  /**
   * Makes the content durable.
   *
   * @param metadata true to sync all of the file's metadata too (fsync); false to sync only the
   *     metadata that are needed to read the content (fdatasync)
   */
  void sync(boolean metadata) throws IOException {
    opened().force(metadata);
  }

  /** Renames the file within its directory; the new name is durable. */
  void rename(String name) throws IOException {
    Path renamed = path.resolveSibling(name);
    DurableFiles.rename(path, renamed);
    path = renamed;
  }

  /** Closes and deletes the file; the deletion is durable. */
  void delete() throws IOException {
    close();
    Files.delete(path);
    syncDirectory();
  }

  private void syncDirectory() throws IOException {
    DurableFiles.syncDirectory(directory());
  }

  /**
   * Returns the {@link SegmentName} of this file as a finished segment with these first and last
   * entries.
   */
  SegmentName name(long firstIndex, long lastIndex) {
    return new SegmentName(path, firstIndex, lastIndex, false);
  }

  boolean exists() {
    return StoredFiles.exists(path);
  }

  Path directory() {
    return Objects.requireNonNull(path.getParent());
  }

  void close() {
    UninterruptibleFile known = opened;
    opened = null;
    if (known != null) {
      try {
        known.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
