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
 * Ends a candidate's wait for votes that it does not need. Ratis waits a whole election timeout for
 * a silent member with a higher priority, in the pre-vote and again in the vote. A former candidate
 * also answers no other candidate until this wait has ended. For Ratis, an abandoned request is a
 * failed one, and Ratis still counts the votes itself.
 */
final class VoteRequests {
  private static final long POLL_MS = 5;

  /** A member with a higher priority has this part of the shortest election timeout to object. */
  private static final int GRACE_DIVISOR = 10;

  /** The members that have granted the latest request to them. */
  private final Set<RaftPeerId> granted = ConcurrentHashMap.newKeySet();

  /** Runs a request for a vote on another thread, and waits as long as its reply matters. */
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
        // Ratis may not count the vote of a member with an empty log.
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

  /** While the members change, a candidate needs a majority of the old and of the new ones. */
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
