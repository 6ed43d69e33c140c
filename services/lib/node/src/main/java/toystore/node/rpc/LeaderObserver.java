package toystore.node.rpc;

import java.time.Duration;

/**
 * Receives a notification when a {@link LeaderClient} learns that the leader has changed.
 * Implementations must not block.
 */
public interface LeaderObserver {
  /** An observer that ignores all notifications. */
  LeaderObserver NONE = new LeaderObserver() {};

  /** Called when the client learns of a leader that is not the last known leader. */
  default void leaderChanged(String leader) {}

  /**
   * Called when the leader that answers a call is not the leader that answered the previous call.
   *
   * @param waited the duration of the call, including all its attempts
   */
  default void leaderReached(String leader, Duration waited) {}
}
