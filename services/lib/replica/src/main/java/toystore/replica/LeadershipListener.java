package toystore.replica;

/**
 * Receives notifications about the leader of a group. The log calls the methods on its own threads,
 * so implementations must not block.
 */
public interface LeadershipListener {
  /** This member has become the leader. */
  default void leadershipStarted(long term) {}

  /**
   * Whether this listener is ready for a planned transfer of leadership. The log asks repeatedly
   * until all listeners are ready ({@link toystore.db.log.LogListener#readyForTransfer}).
   */
  default boolean readyForTransfer() {
    return true;
  }

  /** This member is no longer the leader. */
  default void leadershipEnded() {}

  /** This member has learned which member leads in a term. The leader can be this member itself. */
  default void leaderChanged(String leader, long term) {}
}
