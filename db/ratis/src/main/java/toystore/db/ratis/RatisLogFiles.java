package toystore.db.ratis;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import toystore.db.log.LogRetention;
import toystore.db.log.LogStorageException;
import toystore.db.log.StoredFiles;

/**
 * The segment files of a running member's Raft log. This class reads the directory itself, because
 * Ratis does not report the sizes of the files.
 */
record RatisLogFiles(RaftServer.Division division, Path directory)
    implements LogRetention.Segments {
  private static final System.Logger LOG = System.getLogger(RatisLogFiles.class.getName());

  static RatisLogFiles of(RaftServer.Division division) {
    return new RatisLogFiles(
        division, division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
  }

  @Override
  public List<LogRetention.Extent> extents() {
    long lastIndex = division.getRaftLog().getFlushIndex();
    return names().stream().map(name -> name.extent(lastIndex)).toList();
  }

  /**
   * Returns the names of all segment files, oldest first. The list is empty if the directory cannot
   * be read now.
   */
  List<RatisSegment.Name> names() {
    try {
      return RatisSegment.list(directory);
    } catch (LogStorageException e) {
      LOG.log(Level.WARNING, "the Raft log cannot be measured now", e);
      return List.of();
    }
  }

  /**
   * Returns whether the vote and the newest entries are still in the directory. See {@link
   * toystore.db.log.ReplicatedLog#hasFiles}.
   */
  boolean exist() {
    // List the directory up to twice, because a listing can miss a file that Ratis renames at the
    // same time.
    return StoredFiles.exists(directory.resolve(Vote.FILE))
        && IntStream.range(0, 2).anyMatch(_ -> haveLastEntry());
  }

  private boolean haveLastEntry() {
    RaftLog log = division.getRaftLog();
    long synced = log.getFlushIndex();
    if (RatisSegment.list(directory).stream()
        .anyMatch(name -> name.open() || name.last() >= synced)) {
      return true;
    }
    // No file contains the last synced entry. That is not a loss if the log does not contain this
    // entry either: Ratis empties the log when this member fetches the state of another member, and
    // creates a new file only for the next entry.
    TermIndex last = log.getLastEntryTermIndex();
    return last == null || last.getIndex() < synced || log.getStartIndex() > synced;
  }

  @Override
  public void purge(long upToIndex) {
    // Ratis deletes the files on another thread, and reports a failure itself.
    var _ = division.getRaftLog().purge(upToIndex);
  }
}
