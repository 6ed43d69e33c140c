package toystore.db.raft.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;

/**
 * Handles the requests of other members. Each method may block. {@link RaftServer} calls it on the
 * thread that serves the connection.
 */
public interface RpcHandler {
  /**
   * Handles a leader's request to append entries.
   *
   * @param reportBusy informs the leader that this process is alive and needs more time
   */
  AppendEntriesResponse handleAppendEntries(AppendEntries request, Runnable reportBusy);

  /** Called after each response to {@link AppendEntries} was sent. */
  void appendEntriesResponseSent(Runnable reportBusy);

  AppendEntriesResponse handleInstallState(InstallState request);

  RequestVoteResponse handleRequestVote(RequestVote request);

  /** Whether this member accepts leadership now. */
  boolean mayLead();

  /** Runs an election if the request comes from the current leader. Returns after the election. */
  void handleTimeoutNow(TimeoutNow request);

  /** Returns the commit index for a linearizable read on the follower that asks. */
  CommitIndexResponse handleCommitIndexRequest(String follower);

  /** The lists of members that this member knows. */
  MemberHistory members();

  /** The other members whose messages this member accepts. */
  List<Member> knownMembers();

  /** Called with each member whose greeting was accepted, and whose list names this member. */
  void introduce(Member sender);

  /** Returns the members of the group as of a committed entry, or null if they are not certain. */
  @Nullable MemberHistory membersAsOf(LogPosition committed);
}
