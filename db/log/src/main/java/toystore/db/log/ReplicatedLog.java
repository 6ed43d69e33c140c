package toystore.db.log;

import java.util.concurrent.CompletableFuture;

/**
 * A log on which the members of a group agree. Each member applies the committed entries of the log
 * to its own {@link ReplicatedState}. A group may have a single member. Thread-safe.
 */
public interface ReplicatedLog extends AutoCloseable {
  /**
   * The value for the parameter {@code term} of {@link #submit(byte[], long)} that accepts every
   * term in which this member is the leader.
   */
  long ANY_TERM = -1;

  /**
   * The outcome of a command that was applied on this member.
   *
   * @param index the index of the log entry that contains the command
   * @param result the value that {@link ReplicatedState#apply} returned for the command
   */
  record Applied(long index, Object result) {}

  /**
   * Appends a command to the log as a new entry. Blocks until the entry is durable on this member's
   * own disk.
   *
   * @return a future that completes with the result of applying the command on this member. The
   *     future fails with {@link NotLeaderException} if the command was not appended to the log.
   *     The future fails with {@link IndeterminateException} if the command might be in the log
   */
  default CompletableFuture<Applied> submit(byte[] command) {
    return submit(command, ANY_TERM);
  }

  /**
   * Submits a command like {@link #submit(byte[])}, but appends it only while this member is the
   * leader in the given term. In any other term, the future fails with {@link NotLeaderException}.
   */
  CompletableFuture<Applied> submit(byte[] command, long term);

  /**
   * Commits an entry that contains no command and changes nothing. A member that has applied this
   * entry has also applied every earlier entry. Only the leader can commit such an entry.
   *
   * @return a future that fails with the same exceptions as the future of {@link #submit}
   */
  CompletableFuture<Applied> commitNoOp();

  /**
   * Prepares a linearizable read on this member (Raft §8). The future completes when this member
   * has applied every entry that was committed before the call. This method works on any member.
   *
   * <p>On the leader, a successful barrier also confirms the leadership: this member was still the
   * leader at some time after the call.
   *
   * @return a future that fails if this member cannot reach a leader
   */
  CompletableFuture<Void> barrier();

  /**
   * Tells the log whether the service on this member could serve clients if this member were the
   * leader. For example, a service cannot serve clients while it cannot reach another service that
   * it needs. Until the first call, the log assumes that the service can serve clients.
   *
   * <p>A leader that cannot serve clients transfers leadership to a member that can. No leader
   * transfers leadership to a member that cannot serve clients. If no member can serve clients, the
   * leader stays the same. The log waits for a while before it reacts, so a short failure has no
   * effect.
   */
  void setAbleToServe(boolean able);

  /**
   * Sets whether this member declines leadership even though it could serve clients. A leader that
   * declines leadership transfers it to the member with the highest id that accepts it. No leader
   * transfers leadership to a follower that declines it. If no other member accepts leadership, the
   * leader stays the same. The setting does not survive a restart.
   */
  void setDeclinesLeadership(boolean declines);

  /** Returns the object that lists and changes the members of the group. */
  GroupMembership membership();

  /** Whether this member is the leader and is ready for commands. */
  boolean leads();

  /**
   * Returns whether the files with this member's vote and newest entries still exist in its
   * directory. The log would not notice their deletion by itself, because a process can write to an
   * open, deleted file without an error. This method reads the directory, and can block.
   *
   * @throws LogStorageException if the directory cannot be read now
   */
  default boolean hasFiles() {
    return true;
  }

  /** The current status of this member. The call is cheap, so callers may poll frequently. */
  LogStatus status();

  /**
   * Returns monitoring data about this member's current contact with the other members. The call is
   * cheap.
   */
  GroupContact contact();

  /**
   * Applies the entries that are already committed, and then stops this member. The caller closes
   * the {@link ReplicatedState} afterwards.
   */
  @Override
  void close();
}
