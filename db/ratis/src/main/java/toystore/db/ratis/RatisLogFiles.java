package toystore.db.ratis;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import toystore.db.log.LogRetention;
import toystore.db.log.LogStorageException;

/** The segment files of a running member. Ratis does not tell their sizes. */
record RatisLogFiles(RaftServer.Division division, Path directory)
    implements LogRetention.Segments {
  private static final System.Logger LOG = System.getLogger(RatisLogFiles.class.getName());

  @Override
  public List<LogRetention.Extent> extents() {
    long lastIndex = division.getRaftLog().getFlushIndex();
    return names().stream().map(name -> name.extent(lastIndex)).toList();
  }

  /** The names of all files, oldest first, or none if the directory cannot be read now. */
  List<RatisSegment.Name> names() {
    try {
      return RatisSegment.list(directory);
    } catch (LogStorageException e) {
      LOG.log(Level.WARNING, "the Raft log cannot be measured now", e);
      return List.of();
    }
  }

  @Override
  public void purge(long upToIndex) {
    // Ratis deletes the files on another thread, and reports a failure itself.
    var _ = division.getRaftLog().purge(upToIndex);
  }
}
