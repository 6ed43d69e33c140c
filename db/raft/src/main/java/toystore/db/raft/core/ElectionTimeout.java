package toystore.db.raft.core;

import java.util.function.LongSupplier;

/**
 * How long a follower waits for its leader before it starts an election.
 *
 * @param trustNanos how long after a message of its leader a follower refuses pre-votes
 * @param randomNanos draws a timeout at random
 */
public record ElectionTimeout(LongSupplier trustNanos, LongSupplier randomNanos) {
  /** Creates a timeout with a fixed time of trust, which is the shortest timeout. */
  public ElectionTimeout(long minNanos, LongSupplier randomNanos) {
    this(() -> minNanos, randomNanos);
  }
}
