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
 * Sends entries from the leader to one follower. Corrects decisions of Ratis 3.3.1, and takes part
 * in each {@link HeartbeatRound}.
 */
final class EntryAppender extends GrpcLogAppender {
  /** A round that the answer to any request from this one on confirms. */
  private record Joined(HeartbeatRound round, long firstCallId) {}

  private final AppenderSignal signal = new AppenderSignal();
  private volatile boolean stopped;
  private volatile @Nullable Joined joined;

  /**
   * The ids of the last request, of the last one that a round has caused, and of the last answer.
   */
  private volatile long sentCallId = -1;

  private volatile long roundCallId = -1;
  private final AtomicLong answeredCallId = new AtomicLong(-1);

  EntryAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    super(division, reportingReplies(leader), follower);
  }

  /** Ratis shows the replies of a follower only to the state of the leader. */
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

  /** Asks the follower to confirm this round, which replaces the previous one. */
  void join(HeartbeatRound round) {
    joined = new Joined(round, getCallId());
    notifyLogAppender();
  }

  private void answered(AppendEntriesReplyProto reply) {
    RatisTransport.of(getServer())
        .gaps()
        .fromFollower(getFollowerId().toString(), reply.getTerm(), System.nanoTime());
    long callId = reply.getServerReply().getCallId();
    answeredCallId.accumulateAndGet(callId, Math::max);
    Joined last = joined;
    if (last != null
        && callId >= last.firstCallId()
        && reply.getResult() != AppendEntriesReplyProto.AppendResult.NOT_LEADER
        && last.round().confirmedBy(getFollowerId())) {
      // A leader without such events would transfer leadership by itself, before RatisMonitor has
      // prepared that.
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }
  }

  /** A follower that has not answered for an earlier round gets only the usual heartbeats. */
  private boolean roundNeedsRequest() {
    Joined last = joined;
    return last != null && sentCallId < last.firstCallId() && answeredCallId.get() >= roundCallId;
  }

  @Override
  public long getHeartbeatWaitTimeMs() {
    return roundNeedsRequest() ? 0 : super.getHeartbeatWaitTimeMs();
  }

  /** Ratis would wake the appender for each reply and each commit, mostly with nothing to send. */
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
      // Ratis would make each new member install a state, even if the log has all that it needs.
      getFollower().setAttemptedToInstallSnapshot();
    }
    return super.shouldInstallSnapshot(hasSnapshot);
  }

  /**
   * A follower that lacks entries which it has acknowledged has lost its log, and has rejoined with
   * a new one. Ratis would not send it these entries.
   */
  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    return replyNextIndex <= getFollower().getMatchIndex()
        ? replyNextIndex
        : super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
  }

  /**
   * While entries are in flight, a heartbeat cannot tell the follower which entries are committed.
   * Ratis would nevertheless send one heartbeat after the other until the follower knows it. This
   * method allows only the heartbeats that are due.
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
   * Only the answer to an entry tells Ratis that a follower has it. If that answer is lost, Ratis
   * waits for the next entry. A new leader accepts none until its first one is committed, so it
   * would send heartbeats for ever, and never lead.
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
   * The superclass needs the object behind the proxy that {@link RatisTransport} gives to Ratis.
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
    Joined last = joined;
    if (last != null) {
      last.round().abandon();
    }
    return super.stopAsync();
  }
}
