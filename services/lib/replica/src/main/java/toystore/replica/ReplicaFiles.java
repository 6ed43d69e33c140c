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
 * Finds out whether the next start of a replica would find the files that it writes now. A copy at
 * the same path is another file, because the process does not write to it.
 */
final class ReplicaFiles {
  private final Path database;
  private final Path raft;
  private final Object databaseKey;
  private final Object raftKey;
  private final BooleanSupplier logHasFiles;

  /** Remembers which H2 file and which Raft directory have these paths now. */
  ReplicaFiles(Path database, Path raft, BooleanSupplier logHasFiles) {
    this.database = database;
    this.raft = raft;
    this.databaseKey = Objects.requireNonNullElse(key(database), new Object());
    this.raftKey = Objects.requireNonNullElse(key(raft), new Object());
    this.logHasFiles = logHasFiles;
  }

  /**
   * Names what is missing, or returns null if nothing is.
   *
   * @throws LogStorageException if that cannot be known now
   */
  @Nullable String missing() {
    boolean hasLog = raftKey.equals(key(raft)) && logHasFiles.getAsBoolean();
    if (databaseKey.equals(key(database))) {
      return hasLog ? null : "its Raft log";
    }
    return hasLog ? "its H2 file" : "its files";
  }

  /** A copy of the log lacks the last votes and entries, so no member may start with it. */
  void quarantineCopiedLog() throws IOException {
    Object present = key(raft);
    if (present != null && !present.equals(raftKey)) {
      var _ = DurableFiles.setAside(raft);
    }
  }

  /** The identity of a file, or null if there is none at this path. */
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
