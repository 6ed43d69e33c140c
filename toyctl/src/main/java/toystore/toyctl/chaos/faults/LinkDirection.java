package toystore.toyctl.chaos.faults;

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
  private LinkConditions conditions = LinkConditions.NORMAL;

  LinkDirection(long seed) {
    this.random = new Random(seed);
  }

  synchronized void set(LinkConditions next) {
    conditions = next;
    notifyAll();
  }

  /** Draws the random delay of a chunk that is sent now. */
  synchronized long drawDelayNanos() {
    long nanos = conditions.delay().toNanos();
    long jitter = conditions.jitter().toNanos();
    if (jitter > 0) {
      nanos += (long) (random.nextDouble() * jitter);
    }
    if (conditions.loss() > 0 && random.nextDouble() < conditions.loss()) {
      nanos += RETRANSMISSION_NANOS;
    }
    return nanos;
  }

  /** Waits until the direction is not cut. */
  synchronized void awaitOpen() throws InterruptedException {
    while (conditions.cut()) {
      wait();
    }
  }
}
