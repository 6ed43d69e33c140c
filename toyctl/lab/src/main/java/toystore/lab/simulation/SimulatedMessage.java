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
   * @param request the request, or null if the leader sent a {@link StateNotice}
   */
  record EntriesResponse(@Nullable AppendEntries request, AppendEntriesResponse response)
      implements SimulatedMessage {}

  /** A leader tells a follower that the leader's log begins at this index. */
  record StateNotice(long firstIndex) implements SimulatedMessage {}

  /** A follower asks its leader for the commit index, because a client reads. */
  record CommitIndexRequest() implements SimulatedMessage {}

  /** A member that does not know the members of the group asks another member. */
  record MembersRequest() implements SimulatedMessage {}

  record MembersResponse() implements SimulatedMessage {}
}
