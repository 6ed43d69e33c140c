package toystore.db.ratis;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import toystore.db.log.NotLeaderException;

/**
 * One round of heartbeats with which this member confirms that it still leads (ReadIndex, Ongaro's
 * thesis §6.4). Thread-safe.
 *
 * <p>A follower confirms the round only by answering a request that was sent after the round began.
 * The ReadIndex of Ratis 3.3.1 would also accept the answers from an earlier round with the same
 * commit index, although another member may have become the leader since then.
 */
final class HeartbeatRound {

  private final RaftConfiguration members;
  private final Set<RaftPeerId> confirmed = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> majority = new CompletableFuture<>();

  private HeartbeatRound(RaftServer.Division division) {

    this.members = division.getRaftConf();
  }

  /**
   * Runs a round, and returns a log index that is at least the index of every entry committed
   * before this call. The future fails if this member does not lead, or if no majority answers in
   * time.
   */
  static CompletableFuture<Long> readIndex(RaftServer.Division division) {
    long term = division.getInfo().getCurrentTerm();
    // A leader is ready once it has committed an entry of its own term. Only then does its commit
    // index cover all entries of earlier terms.
    if (!division.getInfo().isLeaderReady()) {
      return CompletableFuture.failedFuture(new NotLeaderException(null));
    }
    long index = division.getRaftLog().getLastCommittedIndex();
    HeartbeatRound round = new HeartbeatRound(division);
    List<EntryAppender> appenders = RatisTransport.of(division).appenders();
    if (division.getInfo().getCurrentTerm() != term) {
      return CompletableFuture.failedFuture(new NotLeaderException(null));
    }
    var _ = round.confirmedBy(division.getId());
    appenders.forEach(appender -> appender.join(round));
    Duration timeout =
        RatisTransport.of(division).patience().stretch(RatisProperties.REQUEST_TIMEOUT);
    return round
        .majority
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(_ -> index);
  }

  /**
   * Records the confirmation of a member. Returns true if this confirmation has completed the
   * round.
   */
  boolean confirmedBy(RaftPeerId member) {
    confirmed.add(member);
    // During a membership change, the round needs a majority of the old members and a majority of
    // the new members.
    Collection<RaftPeer> previous = members.getPreviousPeers();
    return hasMajority(members.getCurrentPeers())
        && (previous.isEmpty() || hasMajority(previous))
        && majority.complete(null);
  }

  private boolean hasMajority(Collection<RaftPeer> peers) {
    int count = 0;
    for (RaftPeer peer : peers) {
      count += confirmed.contains(peer.getId()) ? 1 : 0;
    }
    return 2 * count > peers.size();
  }

  /**
   * Fails the round because an {@link EntryAppender} has stopped. That usually means that this
   * member has lost leadership.
   */
  void abandon() {
    majority.completeExceptionally(new NotLeaderException(null));
  }
}
