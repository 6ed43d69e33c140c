package toystore.db.raft;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.transport.CommitIndexResponse;
import toystore.db.raft.transport.RaftClient;

/**
 * Implements the barrier that precedes a linearizable read (Raft §8), on the leader or on a
 * follower. The barrier first gets an up-to-date commit index. The leader uses its own commit
 * index, after a majority has confirmed that it still leads ({@link ReadIndex}). A follower asks
 * the leader for the commit index. The barrier then waits until this member has applied the entry
 * at that index.
 */
final class LinearizableReads {
  private static final long TIMEOUT_SECONDS = 30;

  private final MemberState member;
  private final RaftClient client;
  private final Applier applier;
  private volatile LeaderCalls leaderCalls = new LeaderCalls();

  LinearizableReads(MemberState member, RaftClient client, Applier applier) {
    this.member = member;
    this.client = client;
    this.applier = applier;
  }

  /**
   * Returns a future that completes when this member has applied every entry that was committed
   * before this call. Implements {@link ReplicatedLog#barrier}.
   */
  CompletableFuture<Void> barrier() {
    LeaderState leader = member.leaderState();
    CompletableFuture<Long> commitIndex =
        leader == null ? leaderCalls.join() : leader.confirmCommitIndex();
    return commitIndex.thenCompose(this::whenApplied);
  }

  private CompletableFuture<Void> whenApplied(long index) {
    CompletableFuture<Void> applied = applier.whenApplied(index);
    return applied.isDone() ? applied : applied.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Handles a change of the leader. Barriers that begin afterwards do not queue behind a running
   * call to the previous leader, which may be down.
   */
  void leaderChanged() {
    leaderCalls = new LeaderCalls();
  }

  /**
   * Asks the leader for its commit index on behalf of the barriers on this follower, with one call
   * at a time. A barrier that begins during a call waits for the next call, because the running
   * call may return a commit index from before the barrier began. All waiting barriers share the
   * result of that next call.
   */
  private final class LeaderCalls {
    private @Nullable CompletableFuture<Long> next;
    private boolean calling;

    /**
     * Returns a future with the leader's commit index. The index comes from a call to the leader
     * that begins after this method was invoked.
     */
    synchronized CompletableFuture<Long> join() {
      CompletableFuture<Long> joined = next == null ? new CompletableFuture<>() : next;
      next = joined;
      if (!calling) {
        calling = true;
        Thread.ofVirtual().name("raft-barrier").start(this::run);
      }
      return joined;
    }

    private void run() {
      for (CompletableFuture<Long> call = takeNext(); call != null; call = takeNext()) {
        try {
          call.complete(commitIndexOfLeader());
        } catch (IOException | RuntimeException e) {
          call.completeExceptionally(new IOException("no linearizable read is possible now", e));
        }
      }
    }

    private synchronized @Nullable CompletableFuture<Long> takeNext() {
      CompletableFuture<Long> taken = next;
      next = null;
      calling = taken != null;
      return taken;
    }
  }

  /**
   * Asks the leader for its commit index.
   *
   * @throws IOException if the leader is unknown or cannot confirm that it leads
   */
  private long commitIndexOfLeader() throws IOException {
    GroupView view = member.view();
    Member leader = member.otherMember(view.leader());
    if (leader == null) {
      throw new IOException("no other leader is known");
    }
    CommitIndexResponse response = client.commitIndex(leader);
    // Before the leader answers, a majority must confirm that it still leads. The leader may count
    // this member's request as one of these confirmations. Such a confirmation is valid only if
    // this member was in the leader's term after the barrier began, so compare the terms.
    if (!response.leads() || response.term() != view.term()) {
      throw new IOException(leader.name() + " no longer leads");
    }
    return response.commitIndex();
  }
}
