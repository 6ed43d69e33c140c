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
 * Makes the writes of Ratis 3.3.1 durable, by correcting two faults:
 *
 * <ul>
 *   <li>Ratis does not fsync the directory after it creates a log segment, and does not fsync a
 *       segment after it truncates it. A power loss could therefore lose acknowledged entries. This
 *       class adds the missing syncs.
 *   <li>If the disk is full, Ratis replaces the file with the vote and the file with the list of
 *       members by empty files. This class writes both files itself, and halts the member if a
 *       write fails.
 * </ul>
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

  /**
   * Hooks a new instance into the storage of a member. Must be called before Ratis opens the Raft
   * log.
   */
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
          // Reset Ratis's record of the indexes that it has synced. Otherwise it would regard two
          // kinds of entries as synced before their fsync: the first entry of a log, and the first
          // entry after a truncation. Ratis starts a new segment before it writes either kind, so
          // this hook runs in time.
          RatisWrites.resetSyncedIndex(division.getRaftLog());
        });
    RatisTimers.afterTask(division.getMemberId(), "truncatelog", () -> sync.segmentChanged(true));
    return sync;
  }

  @Override
  public synchronized RaftStorageMetadata getMetadata() {
    return vote;
  }

  /**
   * Stores the term and the vote durably, unless a later term is already stored.
   *
   * <p>A candidate stores its vote for itself without holding the lock of Ratis (RATIS-2761). That
   * write can arrive after the member has voted in a later term, and must not overwrite the later
   * vote.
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
   * Stores a committed list of members durably. Ratis has just written the same file, but has not
   * synced the directory. The only other copy of the list is its log entry, which Ratis will delete
   * later.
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
