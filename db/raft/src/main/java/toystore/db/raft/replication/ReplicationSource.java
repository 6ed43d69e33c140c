package toystore.db.raft.replication;

import org.jspecify.annotations.Nullable;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.transport.RaftConnection.Kind;

/**
 * The operations of a leader that a {@link FollowerReplicator} needs to replicate the log to one
 * follower.
 */
public interface ReplicationSource {
  /**
   * The next request for a follower.
   *
   * @param nextIndex index of the next entry that the follower needs
   * @param maxBytes maximum size of all entries in the request. If it is 0, the request contains no
   *     entries. Otherwise, the first entry may exceed this size
   * @return null if this member no longer leads in this term
   */
  @Nullable Request nextRequest(long nextIndex, int maxBytes);

  /** Called when a follower has reported that it is alive and still working on a request. */
  void followerBusy(String follower);

  /**
   * Handles a follower's response.
   *
   * @param readRound the value of {@link #readRound()} when the request was built
   * @return false if the response is impossible, or if this member's leadership in this term has
   *     ended; the caller must then close the connection
   */
  boolean handleResponse(String follower, AppendEntriesResponse response, long readRound);

  /**
   * Returns the number of the latest read round. The leader starts a round when a linearizable read
   * needs the followers to confirm its leadership ({@link toystore.db.raft.core.ReadRounds}). Each
   * follower must then get a request that is sent after the round started.
   */
  long readRound();

  /** Index of the last entry in the leader's log. */
  long lastIndex();

  /** Whether the entry at this index is longer than this number of bytes. */
  boolean isLarger(long index, int bytes);

  /**
   * Applies the entries that were committed, and completes the linearizable reads for which a
   * majority has confirmed the leader.
   */
  void applyCommitted();

  /** Called when replication cannot continue, for example because the log cannot be read. */
  void failed(Throwable cause);

  /**
   * An encoded request.
   *
   * @param nextIndex index of the entry that follows the last entry in the request
   * @param readRound the value of {@link ReplicationSource#readRound()} when the request was built
   */
  record Request(Kind kind, byte[] message, long nextIndex, long readRound) {}
}
