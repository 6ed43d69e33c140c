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
 * Handles the requests of other members. {@link RaftServer} calls the methods on the thread that
 * serves the connection. Each method may block.
 */
public interface RpcHandler {
  /**
   * Handles a leader's request to append entries.
   *
   * @param reportBusy informs the leader that this process is alive and needs more time
   */
  AppendEntriesResponse handleAppendEntries(AppendEntries request, Runnable reportBusy);

  /**
   * Called after each response to {@link AppendEntries} was sent.
   *
   * @param reportBusy informs the leader that this process is alive, in case this method takes long
   */
  void appendEntriesResponseSent(Runnable reportBusy);

  AppendEntriesResponse handleInstallState(InstallState request);

  RequestVoteResponse handleRequestVote(RequestVote request);

  /** Whether this member accepts leadership now. */
  boolean mayLead();

  /** Runs an election if the request comes from the current leader. Returns after the election. */
  void handleTimeoutNow(TimeoutNow request);

  /** Returns the commit index for a linearizable read on the follower that asks. */
  CommitIndexResponse handleCommitIndexRequest(String follower);

  /**
   * Returns the member lists that this member has recorded, from the group's first list to the
   * current list.
   */
  MemberHistory members();

  /** The other members whose messages this member accepts. */
  List<Member> knownMembers();

  /**
   * Makes this member accept messages from the sender. The server calls this method after it has
   * accepted a greeting, which is the first message on a connection. It does so only if the
   * greeting lists the sender as a current member of the group.
   */
  void introduce(Member sender);

  /**
   * Returns the group's first member list and the list that was in effect at a committed entry.
   * Returns null if this member cannot be sure of these lists.
   */
  @Nullable MemberHistory membersAsOf(LogPosition committed);
}
