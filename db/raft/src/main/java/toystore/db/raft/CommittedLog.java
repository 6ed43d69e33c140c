package toystore.db.raft;

import java.util.List;
import toystore.db.log.LogRetention;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.Raft;
import toystore.db.raft.log.RaftLog;

/**
 * The part of the Raft log that this member may apply: the entries that are committed and are also
 * durable on this member's own disk.
 */
final class CommittedLog implements LogRetention.Segments {
  /** The maximum size of the entries that are read from the log at once, in bytes. */
  private static final int BATCH_BYTES = 256 << 10;

  private final MemberState member;
  private final Raft raft;
  private final RaftLog log;

  CommittedLog(MemberState member, RaftLog log) {
    this.member = member;
    this.raft = member.raft();
    this.log = log;
  }

  boolean contains(long index) {
    return member.read(() -> lastIndex() >= index);
  }

  /**
   * Returns the next batch of entries that may be applied, starting at this index. Returns an empty
   * list if there are no such entries.
   *
   * <p>The list is also empty if the log starts after this index. That happens when this member has
   * skipped entries by fetching the state machine's data from another member.
   */
  List<LogEntry> entriesFrom(long index) {
    return member.read(() -> {
      long last = lastIndex();
      if (index > last || index <= log.base().index()) {
        return List.of();
      }
      List<LogEntry> entries = log.entries(index, BATCH_BYTES);
      return entries.subList(0, (int) Math.min(entries.size(), last - index + 1));
    });
  }

  private long lastIndex() {
    return Math.min(raft.commitIndex(), log.syncedIndex());
  }

  @Override
  public List<LogRetention.Extent> extents() {
    return member.read(log::extents);
  }

  /**
   * Deletes old segments of the log, but no entry after this index. The state machine must already
   * have made the changes of the deleted entries durable.
   */
  @Override
  public void purge(long upToIndex) {
    member.update(() -> {
      if (member.isUsable()) {
        log.purge(Math.min(upToIndex, raft.commitIndex()));
      }
    });
  }
}
