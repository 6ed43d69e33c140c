package toystore.db.log;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The checks that every engine makes before it creates, opens or starts a log. */
public final class StartChecks {
  /**
   * The name of the file in a log's directory that records which engine wrote the log. The built-in
   * engine does not write this file.
   */
  public static final String ENGINE_FILE = "engine";

  public static final String BUILTIN = "builtin";

  private StartChecks() {}

  /**
   * Refuses a log that another engine has written. An engine cannot read another engine's log, and
   * without this check it would report that log as damaged.
   *
   * @param directory the directory of the member's log, which need not exist
   * @param engine the name of the engine that opens the log
   */
  public static void requireEngine(Path directory, String engine) {
    String writer = writerOf(directory);
    if (writer != null && !writer.equals(engine)) {
      throw new LogStorageException(
          "the log in "
              + directory
              + " was written by the engine '"
              + writer
              + "', but the setting replication.engine is '"
              + engine
              + "': set it to '"
              + writer
              + "'");
    }
  }

  /**
   * Returns the name of the engine that has written the log in this directory, or null if the
   * directory is empty or missing.
   */
  public static @Nullable String writerOf(Path directory) {
    Path file = directory.resolve(ENGINE_FILE);
    if (StoredFiles.exists(file)) {
      try {
        return StoredFiles.text(file).strip();
      } catch (IOException e) {
        throw new LogStorageException("the engine of the log in " + directory + " is unknown", e);
      }
    }
    return StoredFiles.list(directory).isEmpty() ? null : BUILTIN;
  }

  /**
   * Refuses to create a new log for a member whose state machine already has data. The data show
   * that the member once had a log. It has lost that log, and with it the record of its vote.
   */
  public static void requireNoData(LogPosition recovered, Path directory) {
    if (recovered.index() >= 0) {
      throw new LogStorageException(
          "there is data up to "
              + recovered
              + " but no Raft log in "
              + directory
              + ": the record of this member's vote is lost too; restore the directory, or heal the"
              + " node");
    }
  }

  /** Refuses to start a log that begins after the entry that the state machine needs next. */
  public static void requireNoGap(LogPosition recovered, long firstIndex) {
    if (firstIndex > recovered.index() + 1) {
      throw new LogStorageException(
          "the Raft log begins at entry "
              + firstIndex
              + ", but the data end at entry "
              + recovered.index()
              + ": this node has lost the entries between them; heal the node");
    }
  }
}
