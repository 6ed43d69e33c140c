package toystore.db.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.LogStorageException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.log.StartChecks;
import toystore.db.log.files.DurableFiles;

/** The engine that runs the replicated log with Apache Ratis. */
public final class RatisLogEngine implements LogEngine {
  @Override
  public CheckedLogFiles open(LogGroup group, Path directory) {
    try {
      RatisDirectory.Contents contents = new RatisDirectory(group, directory).open();
      return contents == null
          ? new CheckedLogFiles.Absent()
          : new OpenedFiles(group, directory, contents);
    } catch (RatisDirectory.DamagedException e) {
      return new CheckedLogFiles.Damaged(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public CheckedLogFiles.Intact create(LogGroup group, Path directory, LogPosition recovered) {
    StartChecks.requireNoData(recovered, directory);
    new RatisDirectory(group, directory).create(new Vote(0, ""));
    return opened(group, directory);
  }

  @Override
  public CheckedLogFiles.Intact createWithoutVote(LogGroup group, Path directory, long term) {
    new RatisDirectory(group, directory).create(new Vote(term, group.self().name()));
    return opened(group, directory);
  }

  @Override
  public CheckedLogFiles.Intact replaceDamaged(
      LogGroup group, Path directory, LogPosition applied) {
    new RatisDirectory(group, directory).replaceDamaged(applied);
    return opened(group, directory);
  }

  @Override
  public void createCopy(LogGroup group, Path directory, LogContent content) throws IOException {
    new RatisDirectory(group, directory).createCopy(content);
  }

  private CheckedLogFiles.Intact opened(LogGroup group, Path directory) {
    if (open(group, directory) instanceof CheckedLogFiles.Intact intact) {
      return intact;
    }
    throw new LogStorageException("the new log in " + directory + " cannot be read");
  }

  private record OpenedFiles(LogGroup group, Path directory, RatisDirectory.Contents contents)
      implements CheckedLogFiles.Intact {
    @Override
    public long currentTerm() {
      return contents.term();
    }

    @Override
    public @Nullable String votedFor() {
      return contents.votedFor().isEmpty() ? null : contents.votedFor();
    }

    @Override
    public void readTo(LogContent.EntryReceiver receiver) throws IOException {
      RatisSegment.readEntries(contents.files(), receiver);
    }

    @Override
    public long firstIndex() {
      return contents.firstIndex();
    }

    @Override
    public long lastIndex() {
      return contents.lastIndex();
    }

    @Override
    public ReplicatedLog start(LogSettings settings, ReplicatedState state, LogListener listener) {
      StartChecks.requireNoGap(state.recoveredPosition(), contents.firstIndex());
      try {
        for (Path unused : contents.unused()) {
          var _ = DurableFiles.setAside(unused);
        }
        long recovered = state.recoveredPosition().index();
        if (recovered > contents.lastIndex()) {
          deleteLog();
        } else {
          new RatisDirectory(group, directory)
              .deleteExcess(contents.lastIndex(), settings.maxBytes(), recovered);
        }
        return RatisLog.start(group, directory, settings, state, listener);
      } catch (IOException e) {
        throw new LogStorageException("the Raft log in " + directory + " cannot be started", e);
      }
    }

    /**
     * Deletes all entries of the Raft log. This is needed if the state machine is ahead of the last
     * entry, because Ratis cannot append to a log that ends before the applied position. Nothing is
     * lost, because the state machine already contains the changes of all these entries. The newest
     * file is deleted first, so that a crash leaves no gap.
     */
    private void deleteLog() throws IOException {
      for (Path file : contents.files().reversed()) {
        Files.delete(file);
        DurableFiles.syncDirectory(Objects.requireNonNull(file.getParent()));
      }
    }
  }
}
