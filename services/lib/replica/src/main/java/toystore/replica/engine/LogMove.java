package toystore.replica.engine;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogConversion;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.StartChecks;
import toystore.db.log.files.DurableFiles;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;

/**
 * Moves the Raft log of one stopped member to another engine. First creates a complete copy beside
 * the log. Then renames the log, and gives its name to the copy. After a crash at any point, {@link
 * #present} finds either the whole log or the whole copy.
 *
 * <p>The old log remains beside the new log. Once the member has run with the new log, it must
 * never start with the old log again, because the old log lacks later votes and entries.
 */
public final class LogMove {
  private static final System.Logger LOG = System.getLogger(LogMove.class.getName());

  private final Path log;
  private final Path copy;
  private final Path old;

  /**
   * Creates an instance for one Raft log. The constructor changes no file.
   *
   * @param directory the directory of the member's Raft log, or a symbolic link to it
   */
  public LogMove(Path directory) throws IOException {
    this.log =
        Files.isSymbolicLink(directory)
            ? directory.resolveSibling(Files.readSymbolicLink(directory))
            : directory;
    this.copy = log.resolveSibling(log.getFileName() + ".converted");
    this.old = log.resolveSibling(log.getFileName() + ".previous");
  }

  /**
   * Returns the engine whose format the Raft log has now. First completes the renaming of the copy
   * if a crash has interrupted it.
   */
  public Engine present() throws IOException {
    if (!Files.exists(log) && Files.exists(copy)) {
      DurableFiles.rename(copy, log);
    }
    String writer = StartChecks.writerOf(log);
    return writer == null ? Engine.BUILTIN : EngineChange.engine(writer);
  }

  /**
   * Returns whether the Raft log already has the format of this engine, so that no move is
   * necessary. If so, also deletes any copy that an interrupted move to the other engine has left
   * behind.
   */
  public boolean isDone(Engine target) throws IOException {
    if (present() != target) {
      return false;
    }
    DurableFiles.deleteTree(copy);
    // LogEngine.createCopy leaves this directory behind if it fails, for example because the disk
    // is full.
    DurableFiles.deleteTree(copy.resolveSibling(copy.getFileName() + ".new"));
    return true;
  }

  /**
   * Moves the Raft log to another engine.
   *
   * @param state the position of the last entry whose changes the member's H2 file contains
   */
  public void move(
      LogGroup group,
      CheckedLogFiles.Intact files,
      LogPosition state,
      LogEngines engines,
      Engine target)
      throws IOException {
    replaceWithCopy(() -> LogConversion.copy(files, state, engines.get(target), group, copy));
    LOG.log(
        Level.INFO,
        "the log of {0} now belongs to the engine {1}; its last entry is {2}",
        group.self().name(),
        EngineChange.name(target),
        Long.toString(files.lastIndex()));
  }

  /** Replaces the Raft log with a new log that has the given content. */
  public void replace(LogEngine engine, LogGroup group, LogContent content) throws IOException {
    replaceWithCopy(() -> engine.createCopy(group, copy, content));
  }

  @FunctionalInterface
  private interface CopyWriter {
    void write() throws IOException;
  }

  private void replaceWithCopy(CopyWriter writer) throws IOException {
    DurableFiles.deleteTree(copy);
    DurableFiles.deleteTree(old);
    writer.write();
    DurableFiles.rename(log, old);
    DurableFiles.rename(copy, log);
  }
}
