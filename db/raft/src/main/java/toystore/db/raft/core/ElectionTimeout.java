package toystore.db.raft.core;

import java.util.function.LongSupplier;

/**
 * How long a follower waits for its leader before it starts an election.
 *
 * @param trustNanos supplies the time, in nanoseconds, for which a follower assumes that its leader
 *     is alive after the leader's last message. During this time the follower refuses pre-votes
 * @param randomNanos supplies a new random election timeout on each call, in nanoseconds
 */
public record ElectionTimeout(LongSupplier trustNanos, LongSupplier randomNanos) {
  /**
   * Creates a timeout whose {@link #trustNanos} is always {@code minNanos}, the shortest election
   * timeout.
   */
  public ElectionTimeout(long minNanos, LongSupplier randomNanos) {
    this(() -> minNanos, randomNanos);
  }
}
