package toystore.lab.simulation;

import org.jspecify.annotations.Nullable;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;

/** The content of a message between simulated members. */
sealed interface SimulatedMessage {
  record VoteRequest(RequestVote request) implements SimulatedMessage {}

  record VoteResponse(RequestVote request, RequestVoteResponse response)
      implements SimulatedMessage {}

  record EntriesRequest(AppendEntries request) implements SimulatedMessage {}

  /**
   * A follower's response to a leader.
   *
   * @param request the request that is answered, or null if the response answers a {@link
   *     StateNotice}
   */
  record EntriesResponse(@Nullable AppendEntries request, AppendEntriesResponse response)
      implements SimulatedMessage {}

  /**
   * A leader tells a follower that the leader's Raft log begins at this index. A follower that
   * needs earlier entries must install a copy of the leader's state machine.
   */
  record StateNotice(long firstIndex) implements SimulatedMessage {}

  /**
   * A follower asks its leader for the commit index, which the follower needs for a linearizable
   * read.
   */
  record CommitIndexRequest() implements SimulatedMessage {}

  /** A member that does not know the group's member list asks another member for it. */
  record MembersRequest() implements SimulatedMessage {}

  record MembersResponse() implements SimulatedMessage {}
}
