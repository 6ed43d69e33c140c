package toystore.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogStorageException;
import toystore.db.log.files.DurableFiles;

/**
 * Checks that the H2 file and the Raft log which a running replica writes are still at their paths,
 * so that the next start will find them. A copy that was put at the same path does not pass the
 * check, because the process keeps writing to the original.
 */
final class ReplicaFiles {
  private final Path database;
  private final Path raft;
  private final Object databaseKey;
  private final Object raftKey;
  private final BooleanSupplier logHasFiles;

  /** Records the identities of the H2 file and the Raft directory that are at these paths now. */
  ReplicaFiles(Path database, Path raft, BooleanSupplier logHasFiles) {
    this.database = database;
    this.raft = raft;
    this.databaseKey = Objects.requireNonNullElse(key(database), new Object());
    this.raftKey = Objects.requireNonNullElse(key(raft), new Object());
    this.logHasFiles = logHasFiles;
  }

  /**
   * Returns a phrase that describes the missing files, such as "its Raft log", or null if no file
   * is missing.
   *
   * @throws LogStorageException if the files cannot be checked now
   */
  @Nullable String missing() {
    boolean hasLog = raftKey.equals(key(raft)) && logHasFiles.getAsBoolean();
    if (databaseKey.equals(key(database))) {
      return hasLog ? null : "its Raft log";
    }
    return hasLog ? "its H2 file" : "its files";
  }

  /**
   * Renames the Raft directory if it has been replaced by a copy. The copy lacks the latest votes
   * and entries, so the member must never start with it.
   */
  void quarantineCopiedLog() throws IOException {
    Object present = key(raft);
    if (present != null && !present.equals(raftKey)) {
      var _ = DurableFiles.setAside(raft);
    }
  }

  /**
   * Returns the identity of the file at this path (on Unix, its device and inode), or null if no
   * file is there.
   */
  private static @Nullable Object key(Path path) {
    try {
      Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
      return Objects.requireNonNullElse(key, path);
    } catch (NoSuchFileException _) {
      return null;
    } catch (IOException e) {
      throw new LogStorageException(path + " cannot be checked now", e);
    }
  }
}
