package toystore.db.raft;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.Raft;

/**
 * A snapshot of the group's state as one member sees it.
 *
 * @param lastLog position of the last entry in the member's own Raft log
 * @param firstIndexOfTerm index of the first entry that the member appended as the leader of this
 *     term; meaningful only while the member leads
 * @param leaderSilentMs milliseconds since the last message from the leader, or null if the member
 *     leads or has not heard from a leader
 * @param followers the followers by name; empty unless the member leads
 */
record GroupView(
    Raft.Role role,
    long term,
    @Nullable String leader,
    LogPosition lastLog,
    long commitIndex,
    long firstIndexOfTerm,
    @Nullable Long leaderSilentMs,
    Map<String, Follower> followers) {

  /**
   * The state of a follower, as far as its leader knows it.
   *
   * @param matchIndex index up to which the follower's log is known to equal the leader's log, or
   *     -1 if the follower has not confirmed any entry to this leader
   * @param silentMs milliseconds since the follower last responded to a request
   * @param roundTripNanos the round-trip time of the last request that the follower answered, or
   *     null if it has not answered any request
   */
  record Follower(long matchIndex, long silentMs, @Nullable Long roundTripNanos) {
    /** The number of committed entries that the follower lacks, or null if it is not known yet. */
    @Nullable Long lag(long commitIndex) {
      return matchIndex < 0 ? null : Long.valueOf(Math.max(0, commitIndex - matchIndex));
    }
  }
}
