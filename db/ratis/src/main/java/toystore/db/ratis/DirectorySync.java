package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.field;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import toystore.db.log.LogListener;
import toystore.db.log.files.DurableFiles;

/**
 * Adds the syncs that Ratis 3.3.0 leaves out. Ratis syncs no directory after it renames the vote or
 * creates a segment, and no segment that it truncates. A power loss could then undo a vote, or lose
 * acknowledged entries.
 */
final class DirectorySync implements RaftStorageMetadataFile {
  private final Path directory;
  private final RaftStorageMetadataFile vote;
  private final LogListener listener;

  private DirectorySync(RaftStorage storage, LogListener listener) {
    this.directory = storage.getStorageDir().getCurrentDir().toPath();
    this.vote = storage.getMetadataFile();
    this.listener = listener;
  }

  /** Call this method before Ratis opens the log. */
  @SuppressWarnings("unchecked") // Ratis reads the reference only through the interface
  static void install(RaftServer.Division division, RaftStorage storage, LogListener listener) {
    DirectorySync sync = new DirectorySync(storage, listener);
    ((AtomicReference<RaftStorageMetadataFile>) field(field(storage, "metaFile"), "ref")).set(sync);
    NoRatisMetrics.afterTask(
        division.getMemberId(), "startlogsegment", () -> sync.segmentChanged(false));
    NoRatisMetrics.afterTask(
        division.getMemberId(), "truncatelog", () -> sync.segmentChanged(true));
  }

  @Override
  public RaftStorageMetadata getMetadata() throws IOException {
    return vote.getMetadata();
  }

  @Override
  public void persist(RaftStorageMetadata changed) throws IOException {
    vote.persist(changed);
    sync(directory);
  }

  private void segmentChanged(boolean truncated) {
    List<RatisSegment.Name> segments = truncated ? RatisSegment.list(directory) : List.of();
    if (!segments.isEmpty()) {
      sync(segments.getLast().file());
    }
    sync(directory);
  }

  private void sync(Path path) {
    try {
      if (path.equals(directory)) {
        DurableFiles.syncDirectory(path);
      } else {
        DurableFiles.syncAll(path);
      }
    } catch (IOException e) {
      listener.fatal("the Raft log cannot be written", e);
      throw new UncheckedIOException(e);
    }
  }
}
