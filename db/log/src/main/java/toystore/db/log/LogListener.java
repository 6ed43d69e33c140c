package toystore.db.log;

import org.jspecify.annotations.Nullable;

/**
 * Receives the events of one member of a replicated log. The log calls these methods on its own
 * threads, so an implementation must not block. Only {@link #fatal} needs an implementation.
 */
public interface LogListener {
  /**
   * Called when this member has become the leader in a term, and has applied every entry that
   * earlier leaders committed.
   */
  default void leadershipStarted(long term) {}

  /** Called when this member stops being the leader. */
  default void leadershipEnded() {}

  /**
   * Called when this member has learned which member is the leader in a term.
   *
   * @param leader the name of the leader, which can be this member itself
   */
  default void leaderChanged(String leader, long term) {}

  /**
   * Called after the log has synced its file.
   *
   * @param nanos how long the fsync took
   */
  default void synced(long nanos) {}

  /**
   * Returns whether the service on this leader is ready for a planned transfer of leadership. The
   * leader calls this method at short intervals before each transfer, and transfers leadership only
   * after the method has returned true.
   *
   * <p>The first call is the signal for the service to begin its preparations. If the calls stop
   * while this member still leads, the leader has abandoned the transfer.
   */
  default boolean readyForTransfer() {
    return true;
  }

  /**
   * Returns whether the service on this member is currently answering clients. A leader never
   * transfers leadership to a member that returns false. Such a member can still win an election,
   * because any majority must be able to elect a leader. The winner then transfers leadership to a
   * member that answers clients and has kept up with the log.
   */
  default boolean serves() {
    return true;
  }

  /** Called when the log has failed. The implementation must halt the process. */
  void fatal(String message, @Nullable Throwable cause);
}
