package toystore.db.ratis;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Sends entries from the leader to one follower. Corrects four decisions of Ratis 3.3.0. */
final class EntryAppender extends GrpcLogAppender {
  private volatile boolean stopped;

  EntryAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    super(division, leader, follower);
  }

  /**
   * Without this method, a follower whose next entry is the first one in the leader's log is told
   * forever that its state is already installed, and gets no entries (RATIS-2500).
   */
  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    if (getLeaderState().isFollowerBootstrapping(getFollower())) {
      // Ratis would make each new member install a state, even if the log has all that it needs.
      getFollower().setAttemptedToInstallSnapshot();
    }
    return super.shouldInstallSnapshot(hasSnapshot) && !stateEndsBeforeLog();
  }

  /** Whether the follower's state ends exactly before the first entry of the leader's log. */
  private boolean stateEndsBeforeLog() {
    FollowerInfo follower = getFollower();
    long next = follower.getNextIndex();
    return follower.hasAttemptedToInstallSnapshot()
        && next > 0
        && follower.getSnapshotIndex() == next - 1
        && next == getRaftLog().getStartIndex();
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
    boolean useless = heartbeat && hasPendingDataRequests() && getHeartbeatWaitTimeMs() > 0;
    AppendEntriesRequestProto request =
        useless ? null : super.newAppendEntriesRequest(callId, heartbeat);
    if (request != null) {
      RatisStateMachine.entriesUsed(getServer(), request.getEntriesList());
    }
    return request;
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
    return super.stopAsync();
  }
}
