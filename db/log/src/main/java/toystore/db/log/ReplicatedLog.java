package toystore.db.log;

import java.util.concurrent.CompletableFuture;

/**
 * A log on which the members of a group agree. Each member applies the committed entries of the log
 * to its own {@link ReplicatedState}. A group may have a single member. Thread-safe.
 */
public interface ReplicatedLog extends AutoCloseable {
  /** Lets {@link #submit(byte[], long)} append a command in whichever term this member leads. */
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
   * Like {@link #submit(byte[])}, but appends the command only while this member leads in this
   * term. In any other term, the future fails with {@link NotLeaderException}.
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
   * has applied every entry that was committed before the call. This method works on any member. If
   * this member leads when the method is called, and the future completes, then this member was
   * still the leader at some time after the call.
   *
   * @return a future that fails if this member cannot reach a leader
   */
  CompletableFuture<Void> barrier();

  /**
   * Reports whether the service on this member could serve clients if this member were the leader.
   * For example, a service cannot serve clients while it cannot reach another service that it
   * needs. Until the first call, the log assumes that the service can serve clients.
   *
   * <p>A leader that cannot serve clients transfers leadership to a member that can. A member that
   * cannot serve clients does not get leadership from another member. If no member can serve
   * clients, the leader stays the same. The log waits for a while before it reacts, so a short
   * failure has no effect.
   */
  void setAbleToServe(boolean able);

  /**
   * Sets whether other members should lead instead of this one, although this member could serve
   * clients. A leader that declines leadership transfers it to the member with the highest id that
   * accepts it. A follower that declines leadership does not get it from another member. If no
   * other member accepts leadership, the leader stays the same. The setting ends with the process.
   */
  void setDeclinesLeadership(boolean declines);

  /** Returns the object that lists and changes the members of the group. */
  GroupMembership membership();

  /** Whether this member is the leader and is ready for commands. */
  boolean leads();

  /**
   * Whether the vote and the newest entries are still in the directory of this member. A process
   * can write to a deleted file without an error. This method reads the directory, and can block.
   *
   * @throws LogStorageException if the directory cannot be read now
   */
  default boolean hasFiles() {
    return true;
  }

  /** The current status of this member. The call is cheap, so callers may poll frequently. */
  LogStatus status();

  /** What this member observes of the other members now. The call is cheap. */
  GroupContact contact();

  /**
   * Applies the entries that are already committed, and then stops this member. The caller closes
   * the {@link ReplicatedState} afterwards.
   */
  @Override
  void close();
}
