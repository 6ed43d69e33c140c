package toystore.db.raft;

import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.db.log.IndeterminateException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.core.Raft;
import toystore.db.raft.log.RaftLog;

/** Appends commands to the log of this leader, sends them to the followers and syncs the log. */
final class CommandSubmitter {
  private final MemberState member;
  private final Raft raft;
  private final RaftLog log;
  private final Applier applier;

  CommandSubmitter(MemberState member, RaftLog log, Applier applier) {
    this.member = member;
    this.raft = member.raft();
    this.log = log;
    this.applier = applier;
  }

  /**
   * Implements {@link ReplicatedLog#submit}. Blocks until the entry is durable in this member's
   * Raft log.
   */
  CompletableFuture<ReplicatedLog.Applied> submit(byte[] command, long term) {
    LeaderState leader = member.leaderState();
    CompletableFuture<ReplicatedLog.Applied> submission;
    try {
      submission =
          leader != null && (term == ReplicatedLog.ANY_TERM || term == leader.term())
              ? member.propose(leader, command)
              : null;
    } catch (UncheckedIOException e) {
      return CompletableFuture.failedFuture(
          new IndeterminateException("the entry may or may not be in the log", e));
    }
    if (leader == null || submission == null) {
      return CompletableFuture.failedFuture(new NotLeaderException(otherLeader()));
    }
    replicate(leader);
    return submission;
  }

  private @Nullable String otherLeader() {
    String leader = member.read(raft::leader);
    return member.name().equals(leader) ? null : leader;
  }

  /**
   * Sends the entries that were appended to the log, syncs the log, and applies the entries that
   * are now committed.
   */
  void replicate(LeaderState leader) {
    leader.sendToFollowers();
    try {
      var _ = log.sync();
      // Use the current synced index and not the result of sync(), because another thread may have
      // truncated the log since the sync.
      member.update(() -> raft.logSynced(log.syncedIndex()));
      applier.applyCommitted();
    } catch (UncheckedIOException e) {
      member.fail(e);
    }
  }
}
