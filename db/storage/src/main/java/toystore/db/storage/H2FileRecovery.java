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
 * Leaves an H2 file durable, and as if H2 had closed it normally after its newest whole commit.
 *
 * <p>In any other file, H2 searches for its newest chunk. It then takes the text of a row for a
 * chunk if the text looks like one, and it does not notice lost blocks in the middle of a chunk.
 * This class instead takes the chunk from {@link UnsyncedWrites}, and names it in the header of the
 * file. The space of later commits is then free, and the node applies their log entries again.
 *
 * <p>After a failed sync, the kernel returns content that is not on the disk, and a later sync
 * would succeed without writing this content. Therefore this class writes the same bytes again for
 * each unsynced chunk that matches its checksum. It changes no byte of a live chunk.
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
   * Prepares the file. Does nothing if this process has it open already.
   *
   * @throws IOException also if another program has the file open
   * @throws DamagedFileException if the file has no usable commit; its content is then unchanged
   */
  static void beforeOpening(Path path) throws IOException {
    if (!StoredFiles.exists(path) || Files.size(path) == 0) {
      UnsyncedWrites.reset(
          UnsyncedWrites.pathFor(path), 0, new H2Chunk.Place(0, H2Chunk.Place.UNKNOWN));
      return;
    }
    try (UninterruptibleFile file = open(path)) {
      if (file.tryLock(0, Long.MAX_VALUE, false) == null) {
        throw new IOException("another program has the file open; close that program first");
      }
      new H2FileRecovery(path, file).recover();
    } catch (OverlappingFileLockException _) {
      // H2 connects to the database that is open.
    }
  }

  /**
   * Names the newest commit in the header of a file that was synced and closed, and deletes the
   * list. Other programs may then change the file or replace it by a copy.
   */
  static void afterClosing(Path path) throws IOException {
    Path list = UnsyncedWrites.pathFor(path);
    try (UninterruptibleFile file = open(path)) {
      H2Chunk.Place newest = lock(file) ? new H2FileRecovery(path, file).writeAgain() : null;
      if (newest != null) {
        file.write(H2Header.naming(file, newest.position()), 0);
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
    // The next steps can overwrite what only an earlier commit needs.
    makeDurable(layout.newest());
    if (layout.commitCorrections()) {
      makeDurable(layout.newest());
    }
    layout.markAsClosed();
  }

  private void makeDurable(H2Chunk.Place chunk) throws IOException {
    file.force(true);
    UnsyncedWrites.reset(list, H2Header.fileId(file), chunk);
  }

  /**
   * Writes the unsynced chunks again, up to the first one that is torn.
   *
   * @return the newest whole chunk, or null if this file has no list
   */
  private H2Chunk.@Nullable Place writeAgain() throws IOException {
    UnsyncedWrites.Content unsynced = UnsyncedWrites.read(list);
    if (unsynced == null || !unsynced.belongsTo(H2Header.fileId(file))) {
      return null;
    }
    H2Chunk.Place newest = unsynced.synced();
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
      newest = new H2Chunk.Place(write.version(), write.position());
    }
    return newest;
  }

  private boolean isIntact(UnsyncedWrites.Write write) throws IOException {
    // A damaged length must not use up the memory.
    return write.position() >= 0
        && write.length() >= 0
        && write.length() <= file.size() - write.position()
        && UnsyncedWrites.checksum(H2Chunk.read(file, write.position(), write.length()))
            == write.checksum();
  }
}
