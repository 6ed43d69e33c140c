package toystore.db.ratis;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Sends log entries from the leader to one follower, and corrects faults in the appender of Ratis
 * 3.3.1. It also obtains this follower's confirmation for each {@link HeartbeatRound}, with which
 * the leader checks that it still leads.
 */
final class EntryAppender extends GrpcLogAppender {
  /**
   * The round in which this appender takes part. The follower confirms the round by answering any
   * request whose call id is {@code firstCallId} or higher.
   */
  private record JoinedRound(HeartbeatRound round, long firstCallId) {}

  private final AppenderSignal signal = new AppenderSignal();
  private volatile boolean stopped;
  private volatile @Nullable JoinedRound joined;

  /**
   * The call id of the last request that was sent. Ratis numbers its requests with increasing call
   * ids.
   */
  private volatile long sentCallId = -1;

  /** The call id of the last request that was sent to obtain the confirmation for a round. */
  private volatile long roundCallId = -1;

  /** The highest call id that the follower has answered. */
  private final AtomicLong answeredCallId = new AtomicLong(-1);

  EntryAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    super(division, reportingReplies(leader), follower);
  }

  /**
   * Wraps the leader's state in a proxy that passes each reply of the follower to {@link
   * #answered}. Ratis itself reports replies only to the {@code LeaderState}.
   */
  private static LeaderState reportingReplies(LeaderState leader) {
    return (LeaderState)
        Proxy.newProxyInstance(
            LeaderState.class.getClassLoader(),
            new Class<?>[] {LeaderState.class},
            (_, method, arguments) -> {
              if (method.getName().equals("onAppendEntriesReply")) {
                ((EntryAppender) arguments[0]).answered((AppendEntriesReplyProto) arguments[1]);
              }
              return RatisInternals.forward(leader, method, arguments);
            });
  }

  /**
   * Asks the follower to confirm the given round. This appender then stops tracking the previous
   * round.
   */
  void join(HeartbeatRound round) {
    joined = new JoinedRound(round, getCallId());
    notifyLogAppender();
  }

  private void answered(AppendEntriesReplyProto reply) {
    RatisTransport.of(getServer())
        .gaps()
        .fromFollower(getFollowerId().toString(), reply.getTerm(), System.nanoTime());
    long callId = reply.getServerReply().getCallId();
    answeredCallId.accumulateAndGet(callId, Math::max);
    JoinedRound last = joined;
    if (last != null
        && callId >= last.firstCallId()
        && reply.getResult() != AppendEntriesReplyProto.AppendResult.NOT_LEADER
        && last.round().confirmedBy(getFollowerId())) {
      // This reply has completed the round. Put an event into the leader's event queue, so that the
      // queue does not become idle while the leader serves only reads. When the queue is idle,
      // Ratis may transfer leadership by itself, before RatisMonitor has prepared the transfer.
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }
  }

  /**
   * Returns whether an extra heartbeat must be sent now, because no request has gone to the
   * follower since the current round began. Returns false while the follower has not answered the
   * request of an earlier round, so a silent follower gets only the regular heartbeats.
   */
  private boolean roundNeedsRequest() {
    JoinedRound last = joined;
    return last != null && sentCallId < last.firstCallId() && answeredCallId.get() >= roundCallId;
  }

  @Override
  public long getHeartbeatWaitTimeMs() {
    return roundNeedsRequest() ? 0 : super.getHeartbeatWaitTimeMs();
  }

  /**
   * Wakes the appender only if it has something to send. Ratis would wake it after each reply and
   * each commit, mostly in vain.
   */
  @Override
  public void notifyLogAppender() {
    if (getHeartbeatWaitTimeMs() <= 0 || (hasAppendEntries() && !hasPendingDataRequests())) {
      signal.signal();
    }
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    if (getLeaderState().isFollowerBootstrapping(getFollower())) {
      // Ratis would make each new member fetch a snapshot, even if the Raft log still has all the
      // entries that the member needs. Marking the snapshot as attempted prevents that.
      getFollower().setAttemptedToInstallSnapshot();
    }
    return super.shouldInstallSnapshot(hasSnapshot);
  }

  /**
   * Returns the index from which to send entries after the follower has rejected a request.
   *
   * <p>If the follower asks for entries that it has already acknowledged, it has lost its Raft log
   * and has rejoined with a new log. Ratis would not send those entries again, so this method
   * returns the index for which the follower asks.
   */
  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    return replyNextIndex <= getFollower().getMatchIndex()
        ? replyNextIndex
        : super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
  }

  /**
   * Creates the next request for the follower, or returns null if there is nothing useful to send.
   *
   * <p>When the commit index has advanced, Ratis sends heartbeats without pause until the follower
   * has the new index. These heartbeats are useless while a request with entries is in flight.
   * Ratis then sends them without the field {@code previousLog} (Raft's prevLogIndex and
   * prevLogTerm), and the follower cannot advance its commit index without that field. During that
   * time, this method allows only the heartbeats that are due anyway.
   */
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    repeatUnansweredEntry();
    boolean useless = heartbeat && hasPendingDataRequests() && getHeartbeatWaitTimeMs() > 0;
    AppendEntriesRequestProto request =
        useless ? null : super.newAppendEntriesRequest(callId, heartbeat);
    if (request != null) {
      if (roundNeedsRequest()) {
        roundCallId = callId;
      }
      sentCallId = callId;
      RatisStateMachine.entriesUsed(getServer(), request.getEntriesList());
    }
    return request;
  }

  /**
   * Makes Ratis send the last entry again if the follower's acknowledgement of that entry was lost.
   *
   * <p>Ratis learns that a follower has an entry only from the reply to a request with entries,
   * never from a heartbeat. After a lost reply, Ratis therefore waits for the next entry. But a new
   * leader accepts no commands until its first entry is committed, so there would be no next entry.
   * That leader would send heartbeats forever and never become ready.
   */
  private void repeatUnansweredEntry() {
    FollowerInfo follower = getFollower();
    long last = follower.getNextIndex() - 1;
    if (!hasPendingDataRequests()
        && !hasAppendEntries()
        && last > Math.max(follower.getMatchIndex(), getRaftLog().getLastCommittedIndex())) {
      follower.setNextIndex(last);
    }
  }

  /**
   * Returns the real gRPC services, which the superclass needs. {@link RatisTransport} gives Ratis
   * only a proxy for them.
   */
  @Override
  public GrpcServicesImpl getServerRpc() {
    return RatisTransport.of(getServer()).services();
  }

  boolean isStopped() {
    return stopped;
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    stopped = true;
    JoinedRound last = joined;
    if (last != null) {
      last.round().abandon();
    }
    return super.stopAsync();
  }
}
