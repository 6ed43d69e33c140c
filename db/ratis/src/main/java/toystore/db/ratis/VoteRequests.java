package toystore.db.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Sends a candidate's vote requests, and abandons each request whose reply the candidate does not
 * need any more. Ratis sees an abandoned request as a failed request, and still counts the votes
 * itself.
 *
 * <p>Ratis lets a member with a higher election priority veto a candidate. Without this class, even
 * a candidate with a majority would therefore wait a whole election timeout for such a member if it
 * is silent, once in the pre-vote and again in the vote. Also, if the candidate became a follower
 * during that wait, it would not answer the vote requests of other candidates until the wait had
 * ended.
 */
final class VoteRequests {
  private static final long POLL_MS = 5;

  /**
   * The divisor that gives the <i>grace period</i> from the minimum election timeout. A candidate
   * that already has a majority still waits for the grace period, so that a member with a higher
   * priority can veto it.
   */
  private static final int GRACE_DIVISOR = 10;

  /**
   * The members that have granted their vote in reply to the latest request that they were sent.
   */
  private final Set<RaftPeerId> granted = ConcurrentHashMap.newKeySet();

  /**
   * Sends a vote request on another thread, and waits for the reply. Gives up with an exception if
   * this member has stopped being a candidate, or if it has had a majority for the whole grace
   * period.
   */
  RequestVoteReplyProto send(
      RaftServer.Division candidate, RaftPeerId voter, Callable<RequestVoteReplyProto> request)
      throws IOException {
    granted.remove(voter);
    FutureTask<RequestVoteReplyProto> pending = new FutureTask<>(request);
    Thread.ofPlatform().daemon().name("vote-of-" + voter).start(pending);
    long graceMs = candidate.properties().minRpcTimeoutMs() / GRACE_DIVISOR;
    long majorityMs = 0;
    while (majorityMs <= graceMs && candidate.getInfo().isCandidate()) {
      try {
        RequestVoteReplyProto reply = pending.get(POLL_MS, TimeUnit.MILLISECONDS);
        // Do not count the vote of a member with an empty log, because Ratis ignores such a vote if
        // the candidate has committed entries.
        if (reply.getServerReply().getSuccess() && reply.getLastEntry().getTerm() > 0) {
          granted.add(voter);
        }
        return reply;
      } catch (TimeoutException _) {
        majorityMs = hasMajority(candidate) ? majorityMs + POLL_MS : 0;
      } catch (ExecutionException e) {
        throw new IOException(voter + " does not answer", e);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the election has ended");
      }
    }
    throw new IOException("the vote of " + voter + " is no longer needed");
  }

  /**
   * Returns whether a majority has granted its vote. During a membership change, a candidate needs
   * a majority of the old members and a majority of the new members.
   */
  private boolean hasMajority(RaftServer.Division candidate) {
    RaftConfiguration members = candidate.getRaftConf();
    return hasMajority(candidate.getId(), members.getCurrentPeers())
        && hasMajority(candidate.getId(), members.getPreviousPeers());
  }

  private boolean hasMajority(RaftPeerId self, Collection<RaftPeer> members) {
    long votes =
        members.stream()
            .map(RaftPeer::getId)
            .filter(id -> id.equals(self) || granted.contains(id))
            .count();
    return members.isEmpty() || 2 * votes > members.size();
  }
}
