package toystore.db.storage;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.UninterruptibleFile;

/**
 * Prepares an H2 file before H2 opens it, so that the file is complete and durable.
 *
 * <p>After a power loss, the disk may contain only a part of a commit that was not synced. H2 does
 * not notice lost blocks in the middle of a chunk. This class compares the chunks with the
 * checksums in {@link UnsyncedWrites} and removes the first chunk that differs and all later ones.
 * H2 then opens the state before them, and the node applies the later log entries again.
 *
 * <p>After a failed sync, the kernel returns content that is not on the disk, and a later sync
 * would succeed without writing this content. Therefore this class writes and syncs all unsynced
 * chunks again.
 *
 * <p>A truncated file can open with an older state. This is harmless, because that state has its
 * own log position.
 */
final class H2FileRecovery {
  private static final System.Logger LOG = System.getLogger(H2FileRecovery.class.getName());

  /** The file contains chunks of an older version of this program, which kept no list. */
  private static final H2Chunk.Place ANY = new H2Chunk.Place(Long.MAX_VALUE, H2Chunk.Place.UNKNOWN);

  private final Path path;
  private final UninterruptibleFile file;
  private final long fileId;

  private H2FileRecovery(Path path, UninterruptibleFile file) throws IOException {
    this.path = path;
    this.file = file;
    this.fileId = H2Chunk.fileId(file);
  }

  /** Reads the version of the newest chunk that H2 finds in the file. */
  @FunctionalInterface
  interface NewestVersion {
    long read() throws IOException;
  }

  /**
   * Prepares the file. Does nothing if another process uses the file: H2 then reports this.
   *
   * @param newestVersion called while this class has not opened the file
   */
  static void run(Path path, NewestVersion newestVersion) throws IOException {
    Path list = UnsyncedWrites.pathFor(path);
    if (!StoredFiles.exists(path) || Files.size(path) == 0) {
      UnsyncedWrites.reset(list, 0, new H2Chunk.Place(0, H2Chunk.Place.UNKNOWN));
      return;
    }
    UnsyncedWrites.Content unsynced = UnsyncedWrites.read(list);
    H2Chunk.Place intact = withFile(path, recovery -> recovery.writeAgain(unsynced));
    if (intact == null) {
      return;
    }
    long newest = newestVersion(path, newestVersion, intact);
    withFile(
        path,
        recovery -> {
          H2Chunk.Place opened = recovery.removeLostCommits(intact, newest);
          recovery.file.force(true);
          UnsyncedWrites.reset(list, recovery.fileId, opened);
          return opened;
        });
  }

  /**
   * Reads the version of the newest chunk that H2 finds. From the newest whole chunk, H2 continues
   * to the place where the next chunk would be. If a power loss has undone some commits, this place
   * can still contain a chunk of these commits, with which H2 cannot open the file. Such chunks are
   * removed.
   */
  private static long newestVersion(Path path, NewestVersion version, H2Chunk.Place intact)
      throws IOException {
    try {
      return version.read();
    } catch (MVStoreException | DamagedFileException e) {
      if (intact.position() == H2Chunk.Place.UNKNOWN || !DamageClassifier.isDamageAtOpening(e)) {
        throw e;
      }
      LOG.log(Level.WARNING, "{0}: removing all commits that are not known to be whole", path);
      withFile(path, recovery -> recovery.removeLostCommits(intact, Long.MAX_VALUE));
      return version.read();
    }
  }

  /** One step of the recovery. */
  @FunctionalInterface
  private interface Step {
    H2Chunk.Place run(H2FileRecovery recovery) throws IOException;
  }

  /** Runs a step on the locked file. Returns null if another process uses the file. */
  private static H2Chunk.@Nullable Place withFile(Path path, Step step) throws IOException {
    try (UninterruptibleFile file =
        UninterruptibleFile.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return file.tryLock(0, Long.MAX_VALUE, false) == null
          ? null
          : step.run(new H2FileRecovery(path, file));
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  /**
   * Writes the intact unsynced chunks again, and removes the others.
   *
   * @return the newest intact chunk, which H2 opens then
   */
  private H2Chunk.Place writeAgain(UnsyncedWrites.@Nullable Content unsynced) throws IOException {
    if (unsynced == null || (unsynced.fileId() > 0 && unsynced.fileId() != fileId)) {
      return ANY;
    }
    if (unsynced.fileId() == 0 && unsynced.writes().isEmpty()) {
      // The list was made for a new file, but an older file was put in its place.
      return ANY;
    }
    H2Chunk.Place newest = unsynced.synced();
    boolean intact = true;
    for (UnsyncedWrites.Write write : unsynced.writes()) {
      intact = intact && isIntact(write);
      if (intact) {
        file.write(H2Chunk.read(file, write.position(), write.length()), write.position());
        newest = new H2Chunk.Place(write.version(), write.position());
      } else {
        remove(write.position(), write.version());
      }
    }
    nameInHeader(newest);
    // H2 must not read a commit whose record is lost: a torn length could use up the memory.
    if (newest.position() != H2Chunk.Place.UNKNOWN && hasCommitAfter(newest)) {
      var _ = removeLostCommits(newest, Long.MAX_VALUE);
    }
    return newest;
  }

  /** Looks where H2 looks for a later commit: at the end of the file, and after this chunk. */
  private boolean hasCommitAfter(H2Chunk.Place chunk) throws IOException {
    return versionAt(chunk.position()) == chunk.version()
        && (H2Chunk.lastVersion(file) > chunk.version()
            || H2Header.find(file, chunk.version() + 1) != H2Chunk.Place.UNKNOWN);
  }

  private boolean isIntact(UnsyncedWrites.Write write) throws IOException {
    // A damaged length must not use up the memory.
    return write.position() >= 0
        && write.length() >= 0
        && write.length() <= file.size() - write.position()
        && UnsyncedWrites.checksum(H2Chunk.read(file, write.position(), write.length()))
            == write.checksum();
  }

  /** Makes H2 open the state of this chunk. The header may name a chunk that is lost. */
  private void nameInHeader(H2Chunk.Place chunk) throws IOException {
    // If a user has restored an older file, the chunk is not there.
    if (chunk.position() != H2Chunk.Place.UNKNOWN
        && versionAt(chunk.position()) == chunk.version()) {
      H2Header.write(file, chunk.position());
    }
  }

  private long versionAt(long position) throws IOException {
    return position < 0 ? -1 : H2Chunk.version(H2Chunk.read(file, position, H2Chunk.BLOCK_BYTES));
  }

  /**
   * Removes commits whose records in the list are lost, because nothing shows that they are whole.
   *
   * @param intact the newest chunk that is known to be whole
   * @param newest the version of the newest chunk that H2 found
   * @return the chunk whose state H2 opens then
   */
  private H2Chunk.Place removeLostCommits(H2Chunk.Place intact, long newest) throws IOException {
    if (newest == intact.version() && intact.position() != H2Chunk.Place.UNKNOWN) {
      return intact;
    }
    if (newest > intact.version()) {
      search((position, version) -> version > intact.version() && remove(position, version));
      nameInHeader(intact);
      return intact;
    }
    long position = H2Header.find(file, newest);
    if (position == H2Chunk.Place.UNKNOWN) {
      position = search((_, version) -> version == newest);
    }
    return new H2Chunk.Place(newest, position);
  }

  /** Removes a commit. Returns false, so that a search continues. */
  private boolean remove(long position, long version) throws IOException {
    if (versionAt(position) != version) {
      // H2 does not find this commit. If a user has restored an older file, this place may contain
      // other data.
      return false;
    }
    LOG.log(
        Level.WARNING,
        "{0}: a crash has torn the unsynced commit {1}, which is removed",
        path,
        Long.toString(version));
    // Without its header, H2 does not find the chunk.
    file.write(ByteBuffer.allocate(H2Chunk.BLOCK_BYTES), position);
    return false;
  }

  /** Whether a search ends at a chunk. */
  @FunctionalInterface
  private interface Match {
    boolean test(long position, long version) throws IOException;
  }

  /**
   * Reads the whole file.
   *
   * @return the position of the first chunk that matches, or {@link H2Chunk.Place#UNKNOWN}
   */
  private long search(Match match) throws IOException {
    long size = file.size();
    int piece = 256 * H2Chunk.BLOCK_BYTES;
    for (long start = 0; start < size; start += piece) {
      ByteBuffer bytes = H2Chunk.read(file, start, piece);
      for (int block = 0; block < bytes.limit(); block += H2Chunk.BLOCK_BYTES) {
        long version = H2Chunk.version(bytes.duplicate().position(block));
        if (version >= 0 && match.test(start + block, version)) {
          return start + block;
        }
      }
    }
    return H2Chunk.Place.UNKNOWN;
  }
}
