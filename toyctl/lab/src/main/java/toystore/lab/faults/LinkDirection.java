package toystore.lab.faults;

import java.time.Duration;
import java.util.Random;

/**
 * One direction of the network between two nodes, from A to B. The conditions of the direction
 * apply to all bytes from A to B, no matter which node opened the connection. A network that loses
 * requests from A to B also loses responses from A to B.
 */
final class LinkDirection {
  /** The shortest time after which Linux retransmits unacknowledged data. */
  private static final long RETRANSMISSION_NANOS = Duration.ofMillis(200).toNanos();

  private final Random random;
  private final boolean withinGroup;
  private LinkConditions conditions = LinkConditions.NORMAL;

  /**
   * @param withinGroup whether A and B are members of one group. Their bytes are never late after a
   *     cut, so that a lost leader leads again before the late messages reach it
   */
  LinkDirection(long seed, boolean withinGroup) {
    this.random = new Random(seed);
    this.withinGroup = withinGroup;
  }

  synchronized void set(LinkConditions next) {
    conditions = next;
    notifyAll();
  }

  /** Draws the random delay of a chunk that is sent now. */
  synchronized long drawDelayNanos() {
    long nanos = conditions.cut() ? 0 : conditions.delay().toNanos();
    long jitter = conditions.jitter().toNanos();
    if (jitter > 0) {
      nanos += (long) (random.nextDouble() * jitter);
    }
    if (conditions.loss() > 0 && random.nextDouble() < conditions.loss()) {
      nanos += RETRANSMISSION_NANOS;
    }
    return nanos;
  }

  /**
   * Waits until the direction is not cut.
   *
   * @return how much longer the bytes must wait that were sent during the cut
   */
  synchronized Duration awaitOpen() throws InterruptedException {
    Duration late = Duration.ZERO;
    while (conditions.cut()) {
      late = withinGroup ? Duration.ZERO : conditions.delay();
      wait();
    }
    return late;
  }
}
