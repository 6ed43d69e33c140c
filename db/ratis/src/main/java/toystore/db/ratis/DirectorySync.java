package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.field;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import toystore.db.log.LogListener;
import toystore.db.log.files.DurableFiles;

/**
 * Makes the writes of Ratis 3.3.1 durable. Ratis syncs no directory after it creates a segment, and
 * no segment that it truncates, so a power loss could lose acknowledged entries. If the disk is
 * full, Ratis replaces the files of the vote and of the members by empty ones.
 */
final class DirectorySync implements RaftStorageMetadataFile {
  static final String MEMBERS_FILE = "raft-meta.conf";

  private final Path directory;
  private final LogListener listener;
  private RaftStorageMetadata vote;

  private DirectorySync(RaftStorage storage, LogListener listener) throws IOException {
    this.directory = storage.getStorageDir().getCurrentDir().toPath();
    this.vote = storage.getMetadataFile().getMetadata();
    this.listener = listener;
  }

  /** Call this method before Ratis opens the log. */
  @SuppressWarnings("unchecked") // Ratis reads the reference only through the interface
  static DirectorySync install(
      RaftServer.Division division, RaftStorage storage, LogListener listener) throws IOException {
    DirectorySync sync = new DirectorySync(storage, listener);
    ((AtomicReference<RaftStorageMetadataFile>) field(field(storage, "metaFile"), "ref")).set(sync);
    RatisTimers.afterTask(
        division.getMemberId(),
        "startlogsegment",
        () -> {
          sync.segmentChanged(false);
          // The first entry of a log, and the first one after a truncation, begin a new segment.
          RatisWrites.forgetEarlierSyncs(division.getRaftLog());
        });
    RatisTimers.afterTask(division.getMemberId(), "truncatelog", () -> sync.segmentChanged(true));
    return sync;
  }

  @Override
  public synchronized RaftStorageMetadata getMetadata() {
    return vote;
  }

  /**
   * A candidate stores its own vote without the lock of Ratis (RATIS-2761). That write can come
   * after the member has voted in a later term, and must not replace that vote.
   */
  @Override
  public synchronized void persist(RaftStorageMetadata changed) {
    if (changed.getTerm() >= vote.getTerm() && !changed.equals(vote)) {
      Vote stored = new Vote(changed.getTerm(), changed.getVotedFor().toString());
      writeOrHalt(() -> stored.write(directory.resolve(Vote.FILE)));
      vote = changed;
    }
  }

  /**
   * Stores a committed list of members. Ratis has just written it without a sync of the directory,
   * and will later delete the entry with the only other copy.
   */
  synchronized void storeMembers(LogEntryProto entry) {
    writeOrHalt(() -> DurableFiles.replace(directory.resolve(MEMBERS_FILE), entry.toByteArray()));
  }

  private void segmentChanged(boolean truncated) {
    writeOrHalt(() -> {
      List<RatisSegment.Name> segments = truncated ? RatisSegment.list(directory) : List.of();
      if (!segments.isEmpty()) {
        DurableFiles.syncAll(segments.getLast().file());
      }
      DurableFiles.syncDirectory(directory);
    });
  }

  private interface Write {
    void run() throws IOException;
  }

  private void writeOrHalt(Write write) {
    try {
      write.run();
    } catch (IOException e) {
      listener.fatal("the Raft log cannot be written", e);
      throw new UncheckedIOException(e);
    }
  }
}
