package toystore.db.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.Raft;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.replication.FollowerReplicator;
import toystore.db.raft.replication.ReplicationRequestBuilder;
import toystore.db.raft.replication.ReplicationSource;
import toystore.db.raft.transport.RaftClient;

/**
 * The state of a leader in one term: a replicator for each follower, and the pending submissions. A
 * pending submission is the future of a submitted command whose entry is not applied yet.
 *
 * <p>Each term has its own object. After {@link #end}, the object ignores responses that still
 * arrive. They acknowledge the entries that this member had while it led, and a later leader may
 * have replaced those entries since.
 *
 * <p>In this class, "the lock of the member" is the lock in {@link MemberState}.
 */
final class LeaderState implements ReplicationSource {
  private final MemberState member;
  private final ListenerNotifier notifier;
  private final Raft raft;
  private final RaftLog log;
  private final Applier applier;
  private final long term;
  private final ReplicationRequestBuilder requests;
  private final ReadIndex readIndex;
  private final Function<Member, FollowerReplicator> newReplicator;

  /**
   * One replicator for each follower. The list is replaced only while the lock of the member is
   * held.
   */
  private volatile List<FollowerReplicator> replicators;

  // The fields below change only while the lock of the member is held.

  private final PendingSubmissions pending = new PendingSubmissions();
  private volatile boolean ready;
  private volatile boolean ended;
  private boolean submissionsPaused;

  /** Creates the state of a new leader. The lock of the member must be held. */
  LeaderState(
      MemberState member,
      ListenerNotifier notifier,
      RaftLog log,
      Applier applier,
      RaftClient client,
      LogSettings settings) {
    this.member = member;
    this.notifier = notifier;
    this.raft = member.raft();
    this.log = log;
    this.applier = applier;
    this.term = raft.term();
    this.requests = new ReplicationRequestBuilder(member.name(), raft, log);
    this.readIndex = new ReadIndex(raft, member.name());
    long heartbeatNanos = heartbeatNanos(settings);
    this.newReplicator =
        follower ->
            new FollowerReplicator(this, follower, client, heartbeatNanos, log.lastIndex() + 1);
    long nextIndex = raft.firstIndexOfTerm();
    this.replicators =
        raft.followers().stream()
            .map(other -> new FollowerReplicator(this, other, client, heartbeatNanos, nextIndex))
            .toList();
  }

  /**
   * Starts replicating to followers that were added, and stops replicating to followers that were
   * removed. The lock of the member must be held.
   */
  void followersChanged() {
    Map<String, FollowerReplicator> previous = new HashMap<>();
    replicators.forEach(replicator -> previous.put(replicator.follower(), replicator));
    List<FollowerReplicator> changed = new ArrayList<>();
    for (Member follower : raft.followers()) {
      FollowerReplicator replicator = previous.remove(follower.name());
      if (replicator == null) {
        replicator = newReplicator.apply(follower);
        replicator.start();
      }
      changed.add(replicator);
    }
    previous.values().forEach(FollowerReplicator::stop);
    replicators = List.copyOf(changed);
    readIndex.membersChanged(member.name());
  }

  /** The time between two heartbeats. The shortest election timeout is at least twice as long. */
  static long heartbeatNanos(LogSettings settings) {
    return settings.electionTimeoutMin().toNanos() / 2;
  }

  void start() {
    replicators.forEach(FollowerReplicator::start);
  }

  long term() {
    return term;
  }

  /** Whether this leader has applied all entries of earlier terms and accepts submissions. */
  boolean isReady() {
    return ready;
  }

  boolean isEnded() {
    return ended;
  }

  /**
   * Notes that an entry was applied on this member. The lock of the member must be held.
   *
   * @return the pending submission of this entry, or null if there is none
   */
  @Nullable CompletableFuture<ReplicatedLog.Applied> entryApplied(long index) {
    if (!ready && !ended && index >= raft.firstIndexOfTerm()) {
      ready = true;
      notifier.leadershipStarted(term);
    }
    return pending.remove(index);
  }

  /** Ends this leadership without waiting. The lock of the member must be held. */
  void end() {
    boolean wasReady = ready;
    ready = false;
    ended = true;
    replicators.forEach(FollowerReplicator::stop);
    failPending();
    if (wasReady) {
      notifier.leadershipEnded();
    }
  }

  /**
   * Fails all pending reads. Also fails all pending submissions as indeterminate, which means that
   * their entries may or may not be committed. The lock of the member must be held.
   */
  void failPending() {
    pending.failAll(notifier);
    readIndex.failAll(notifier);
  }

  /**
   * Appends a command to the log. The lock of the member must be held.
   *
   * @return the pending submission, or null if this leader does not accept submissions now
   */
  @Nullable CompletableFuture<ReplicatedLog.Applied> propose(byte[] command) {
    return !ready || submissionsPaused ? null : pending.add(raft.propose(command).index());
  }

  /**
   * Appends an entry that changes the members of the group. The lock of the member must be held.
   *
   * @return a future that fails with an {@link IOException} if this leader must not make this
   *     change now
   */
  CompletableFuture<ReplicatedLog.Applied> proposeMembers(List<Member> members) {
    String refusal =
        ready && !submissionsPaused
            ? raft.memberChanges().refusalOfMembers(members)
            : "this member does not lead";
    return refusal == null
        ? pending.add(raft.memberChanges().proposeMembers(members, System.nanoTime()).index())
        : CompletableFuture.failedFuture(new IOException(refusal));
  }

  /**
   * Makes this leader reject submissions, or accept them again. The lock of the member must be
   * held.
   */
  void pauseSubmissions(boolean paused) {
    submissionsPaused = paused;
  }

  /**
   * Sends newly appended entries to the followers. Also sends heartbeats if a linearizable read
   * needs the followers to confirm this leader. Does not block.
   */
  void sendToFollowers() {
    replicators.forEach(FollowerReplicator::trySend);
  }

  /**
   * Asks a majority to confirm that this member still leads, as a linearizable read requires. The
   * lock of the member must not be held.
   *
   * @return a future with the commit index at the time of this call. The future fails if this
   *     leader is not ready ({@link #isReady}), or if it loses leadership before a majority has
   *     confirmed it
   */
  CompletableFuture<Long> confirmCommitIndex() {
    CompletableFuture<Long> confirmed =
        member.read(() -> ready && member.isUsable() ? readIndex.start() : null);
    if (confirmed == null) {
      return CompletableFuture.failedFuture(new NotLeaderException(null));
    }
    sendToFollowers();
    readIndex.completeConfirmed();
    return confirmed;
  }

  /**
   * Returns the commit index for a linearizable read on a follower, once a majority has confirmed
   * that this member still leads. The lock of the member must not be held.
   *
   * <p>If the leader and this follower together are a majority, the follower's request counts as
   * the confirmation, and the future completes at once. That confirmation is valid only if the
   * follower was in this leader's term when it asked, so the follower must compare the terms before
   * it uses the result.
   */
  CompletableFuture<Long> commitIndexForFollower(String follower) {
    Long commitIndex =
        member.read(() ->
            ready && member.isUsable() && readIndex.announceTo(follower)
                ? raft.commitIndex()
                : null);
    if (commitIndex == null) {
      return confirmCommitIndex();
    }
    sendToFollowers();
    return CompletableFuture.completedFuture(commitIndex);
  }

  /** Closes the connection to each follower whose response is overdue. */
  void closeOverdueConnections() {
    replicators.forEach(FollowerReplicator::closeIfOverdue);
  }

  @Override
  public ReplicationSource.@Nullable Request nextRequest(long nextIndex, int maxBytes) {
    // A leader that has failed sends no heartbeats, so that another member is elected.
    return member.decide(() ->
        ended || member.isFailed()
            ? null
            : requests.next(nextIndex, maxBytes, readIndex.latestRound()));
  }

  @Override
  public long lastIndex() {
    return log.lastIndex();
  }

  @Override
  public boolean isLarger(long index, int bytes) {
    return member.read(() -> requests.isLarger(index, bytes));
  }

  @Override
  public void followerBusy(String follower) {
    var _ =
        member.read(() -> {
          if (!ended) {
            raft.followerProgress().recordContact(follower, System.nanoTime());
          }
          return ended;
        });
  }

  @Override
  public boolean handleResponse(String follower, AppendEntriesResponse response, long readRound) {
    member.gaps().fromFollower(follower, term, System.nanoTime());
    return member.decide(() -> {
      boolean valid =
          !ended && raft.handleAppendEntriesResponse(follower, response, System.nanoTime());
      if (valid) {
        readIndex.handleResponse(follower, readRound);
      }
      return valid;
    });
  }

  @Override
  public long readRound() {
    return readIndex.latestRound();
  }

  @Override
  public void applyCommitted() {
    applier.applyCommitted();
    readIndex.completeConfirmed();
  }

  @Override
  public void failed(Throwable cause) {
    if (!ended) {
      member.fail("entries cannot be sent to other members", cause);
    }
  }

  /**
   * The states of the followers, as far as this leader knows them. The lock of the member must be
   * held.
   */
  Map<String, GroupView.Follower> followers() {
    long now = System.nanoTime();
    Map<String, GroupView.Follower> followers = new HashMap<>();
    for (FollowerReplicator replicator : replicators) {
      String name = replicator.follower();
      if (!raft.members().contains(name)) {
        continue;
      }
      long silentMs =
          TimeUnit.NANOSECONDS.toMillis(raft.followerProgress().nanosSinceResponse(name, now));
      followers.put(
          name,
          new GroupView.Follower(
              raft.followerProgress().matchIndex(name), silentMs, replicator.roundTripNanos()));
    }
    return followers;
  }
}
