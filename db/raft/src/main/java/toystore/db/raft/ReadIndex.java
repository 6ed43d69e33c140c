package toystore.db.raft;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import toystore.db.log.NotLeaderException;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.ReadRounds;

/**
 * Confirms a leader's commit index for linearizable reads, during one term. Each read starts a
 * <i>round</i>, which ends when a majority of the group has responded to requests that the leader
 * sent after the round started. {@link ReadRounds} explains why the commit index is then up to
 * date. A confirmation neither relies on a clock nor commits an entry.
 *
 * <p>In this class, "the lock of the member" is the lock in {@link MemberState}.
 */
final class ReadIndex {
  /**
   * A read that waits for its confirmation.
   *
   * @param commitIndex the commit index when the read began
   */
  private record Read(long commitIndex, CompletableFuture<Long> result) {}

  private final Raft raft;

  /**
   * The reads whose rounds have ended, but whose futures are not completed yet. {@link
   * #completeConfirmed} completes the futures while no lock is held.
   */
  private final Queue<Read> confirmed = new ConcurrentLinkedQueue<>();

  private volatile long latestRound;

  // The lock of the member protects the fields below.

  private final ReadRounds<Read> rounds;
  private long announcedCommitIndex = -1;

  /** Creates the instance for a newly elected leader, whose name is {@code leader}. */
  ReadIndex(Raft raft, String leader) {
    this.raft = raft;
    this.rounds = new ReadRounds<>(raft.members(), leader);
  }

  /**
   * Recomputes the required majority after the members of the group have changed. The lock of the
   * member must be held.
   */
  void membersChanged(String leader) {
    confirmed.addAll(rounds.membersChanged(raft.members(), leader));
  }

  /**
   * Returns the number of the latest round. Each follower must get a request that is sent after
   * this round started.
   */
  long latestRound() {
    return latestRound;
  }

  /**
   * Starts a read. The lock of the member must be held. The caller then sends requests to the
   * followers, and calls {@link #completeConfirmed}.
   *
   * @return a future that completes once a majority has confirmed the leader. Its value is the
   *     commit index at the time of this call
   */
  CompletableFuture<Long> start() {
    Read read = new Read(raft.commitIndex(), new CompletableFuture<>());
    confirmed.addAll(rounds.start(read));
    roundStarted();
    return read.result();
  }

  private void roundStarted() {
    latestRound = rounds.latest();
    announcedCommitIndex = raft.commitIndex();
  }

  /**
   * Returns whether a follower that asks for the commit index may get it without waiting for a
   * round. That is so if the leader and this follower together are a majority, because the
   * follower's request then confirms the leader. The lock of the member must be held.
   *
   * <p>If the result is true and the commit index has advanced since the last round started, this
   * method also starts a round for which no read waits. The round makes the leader send an
   * AppendEntries request at once. The follower needs that request before it can read, because it
   * applies entries only after an AppendEntries request has told it that they are committed.
   * Without the round, it would wait for the next regular heartbeat.
   */
  boolean announceTo(String follower) {
    if (!rounds.isMajorityWith(follower)) {
      return false;
    }
    if (raft.commitIndex() > announcedCommitIndex) {
      rounds.start();
      roundStarted();
    }
    return true;
  }

  /**
   * Records a follower's response to a request that was sent while {@code round} was the latest
   * round; see {@link ReadRounds#handleResponse}. The lock of the member must be held.
   */
  void handleResponse(String follower, long round) {
    confirmed.addAll(rounds.handleResponse(follower, round));
  }

  /** Completes the reads that were confirmed. The lock of the member must not be held. */
  void completeConfirmed() {
    for (Read read = confirmed.poll(); read != null; read = confirmed.poll()) {
      read.result().complete(read.commitIndex());
    }
  }

  /** Fails all reads that were not confirmed. The lock of the member must be held. */
  void failAll(ListenerNotifier notifier) {
    List<Read> failed = rounds.removeAll();
    if (!failed.isEmpty()) {
      NotLeaderException cause = new NotLeaderException(null);
      notifier.execute(() -> failed.forEach(read -> read.result().completeExceptionally(cause)));
    }
  }
}
