package toystore.db.storage;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.UninterruptibleFile;

/**
 * Prepares an H2 file before H2 opens it. Afterwards the file is durable, and looks as if H2 had
 * closed it normally after its newest complete commit. H2 stores each commit as a {@linkplain
 * H2Chunk chunk}.
 *
 * <p>If a file was not closed normally, H2 itself searches for the newest chunk, and this search is
 * unsafe. It mistakes the text of a row for a chunk if the text looks like one, and it does not
 * notice lost blocks in the middle of a chunk. So this class finds the newest complete chunk in the
 * list of {@link UnsyncedWrites}, and points the file header to it. The space of any later commits
 * becomes free, and the node applies their Raft log entries again.
 *
 * <p>After a failed sync, the kernel returns content that is not on the disk, and a later sync
 * would succeed without writing this content. Therefore this class writes each unsynced chunk
 * again, with the same bytes, if the chunk matches its checksum. It never changes a byte of a chunk
 * that the chosen commit needs.
 */
final class H2FileRecovery {
  private static final System.Logger LOG = System.getLogger(H2FileRecovery.class.getName());

  private final Path path;
  private final Path list;
  private final UninterruptibleFile file;

  private H2FileRecovery(Path path, UninterruptibleFile file) {
    this.path = path;
    this.list = UnsyncedWrites.pathFor(path);
    this.file = file;
  }

  /**
   * Prepares the file for being opened by H2. Does nothing if this process has the file open
   * already.
   *
   * @throws IOException if the file cannot be read or written, or if another program has it open
   * @throws DamagedFileException if the file has no usable commit; its content is then unchanged
   */
  static void beforeOpening(Path path) throws IOException {
    if (!StoredFiles.exists(path) || Files.size(path) == 0) {
      UnsyncedWrites.reset(
          UnsyncedWrites.pathFor(path),
          0,
          new H2Chunk.ChunkLocation(0, H2Chunk.ChunkLocation.UNKNOWN));
      return;
    }
    try (UninterruptibleFile file = open(path)) {
      if (file.tryLock(0, Long.MAX_VALUE, false) == null) {
        throw new IOException("another program has the file open; close that program first");
      }
      new H2FileRecovery(path, file).recover();
    } catch (OverlappingFileLockException _) {
      // This process has the file open already. No recovery is needed, because H2 will connect to
      // the open database.
    }
  }

  /**
   * Points the header of a synced and closed file to its newest commit, and deletes the list of
   * unsynced writes. Afterwards, other programs may safely change the file or replace it with a
   * copy.
   */
  static void afterClosing(Path path) throws IOException {
    Path list = UnsyncedWrites.pathFor(path);
    try (UninterruptibleFile file = open(path)) {
      H2Chunk.ChunkLocation newest =
          lock(file) ? new H2FileRecovery(path, file).writeAgain() : null;
      if (newest != null) {
        file.write(H2Header.pointingTo(file, newest.position()), 0);
        file.force(true);
        Files.delete(list);
      }
    }
  }

  private static UninterruptibleFile open(Path path) throws IOException {
    return UninterruptibleFile.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static boolean lock(UninterruptibleFile file) throws IOException {
    try {
      return file.tryLock(0, Long.MAX_VALUE, false) != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  private void recover() throws IOException {
    H2Layout layout = H2Layout.read(file, writeAgain(), new OverwrittenBytes(path, file));
    // Make the chosen commit durable first, because the next steps can overwrite data that only
    // earlier commits need.
    makeDurable(layout.newest());
    if (layout.commitCorrections()) {
      makeDurable(layout.newest());
    }
    layout.markAsClosed();
  }

  private void makeDurable(H2Chunk.ChunkLocation chunk) throws IOException {
    file.force(true);
    UnsyncedWrites.reset(list, H2Header.fileId(file), chunk);
  }

  /**
   * Writes the unsynced chunks again in their order, and stops before the first torn chunk.
   *
   * @return the newest complete chunk, or null if no list of unsynced writes exists for this file
   */
  private H2Chunk.@Nullable ChunkLocation writeAgain() throws IOException {
    UnsyncedWrites.Content unsynced = UnsyncedWrites.read(list);
    if (unsynced == null || !unsynced.belongsTo(H2Header.fileId(file))) {
      return null;
    }
    H2Chunk.ChunkLocation newest = unsynced.synced();
    for (UnsyncedWrites.Write write : unsynced.writes()) {
      if (!isIntact(write)) {
        LOG.log(
            Level.WARNING,
            "{0}: a crash has torn the unsynced commit {1}, so the file opens without it",
            path,
            Long.toString(write.version()));
        break;
      }
      file.write(H2Chunk.read(file, write.position(), write.length()), write.position());
      newest = new H2Chunk.ChunkLocation(write.version(), write.position());
    }
    return newest;
  }

  private boolean isIntact(UnsyncedWrites.Write write) throws IOException {
    // Check the bounds before reading, so that a damaged length cannot cause a huge allocation.
    return write.position() >= 0
        && write.length() >= 0
        && write.length() <= file.size() - write.position()
        && UnsyncedWrites.checksum(H2Chunk.read(file, write.position(), write.length()))
            == write.checksum();
  }
}
