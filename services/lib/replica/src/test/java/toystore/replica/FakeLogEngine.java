package toystore.replica;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.log.files.DurableFiles;

/**
 * A log engine that reports the log files that the test has specified. Instead of a log, it creates
 * a directory with one file.
 */
final class FakeLogEngine implements LogEngine {
  /**
   * The name of the file that this engine creates in the directory of a member. The file contains
   * the term.
   */
  static final String VOTE = "vote";

  private final CheckedLogFiles found;
  private final CheckedLogFiles remains;

  /**
   * @param found the log files that the engine opens
   * @param remains the log files with which the engine replaces damaged files
   */
  FakeLogEngine(CheckedLogFiles found, CheckedLogFiles remains) {
    this.found = found;
    this.remains = remains;
  }

  /** An undamaged log with these entries. Both indexes are -1 if the log has no entries. */
  record IntactLog(long currentTerm, long firstIndex, long lastIndex)
      implements CheckedLogFiles.Intact {
    @Override
    public @Nullable String votedFor() {
      return null;
    }

    @Override
    public void readTo(LogContent.EntryReceiver receiver) throws IOException {
      for (long index = Math.max(0, firstIndex); index <= lastIndex; index++) {
        if (!receiver.receive(new LogPosition(currentTerm, index), new byte[0])) {
          return;
        }
      }
    }

    @Override
    public ReplicatedLog start(LogSettings settings, ReplicatedState state, LogListener listener) {
      throw new UnsupportedOperationException("only the preparation of a start is tested");
    }
  }

  @Override
  public CheckedLogFiles open(LogGroup group, Path directory) {
    return found;
  }

  @Override
  public CheckedLogFiles.Intact create(LogGroup group, Path directory, LogPosition recovered) {
    if (!recovered.equals(LogPosition.NONE)) {
      throw new IllegalArgumentException(
          "a new member has no state, but this one has " + recovered);
    }
    return createDirectory(directory, 0);
  }

  @Override
  public CheckedLogFiles.Intact createWithoutVote(LogGroup group, Path directory, long term) {
    return createDirectory(directory, term);
  }

  @Override
  public CheckedLogFiles.Intact replaceDamaged(
      LogGroup group, Path directory, LogPosition applied) {
    try {
      if (Files.exists(directory)) {
        var _ = DurableFiles.setAside(directory);
      }
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return (CheckedLogFiles.Intact) remains;
  }

  @Override
  public void createCopy(LogGroup group, Path directory, LogContent content) {
    var _ = createDirectory(directory, content.term());
  }

  private static IntactLog createDirectory(Path directory, long term) {
    try {
      Files.createDirectory(directory);
      Files.writeString(directory.resolve(VOTE), Long.toString(term));
      return new IntactLog(term, -1, -1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
