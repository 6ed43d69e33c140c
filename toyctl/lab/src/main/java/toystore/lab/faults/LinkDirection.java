package toystore.lab.faults;

import java.time.Duration;
import java.util.Random;

/**
 * One direction of the network between two nodes, from A to B. Its conditions apply to all bytes
 * from A to B, no matter which node opened the connection. So they affect both A's requests to B
 * and A's responses to B, as in a real network.
 */
final class LinkDirection {
  /** The shortest time after which Linux retransmits unacknowledged data. */
  private static final long RETRANSMISSION_NANOS = Duration.ofMillis(200).toNanos();

  private final Random random;
  private final boolean withinGroup;
  private LinkConditions conditions = LinkConditions.NORMAL;

  /**
   * Creates a direction with normal conditions.
   *
   * <p>A cut holds bytes back, and can be set to deliver them only after an extra delay when it has
   * ended ({@link LinkConditions#cutWithExtraDelay}). Between the replicas of one group, this extra
   * delay is skipped, so that the group recovers at once. This lets experiments test a difficult
   * case: a leader that was cut off becomes the leader again, and only then receives the old
   * messages from nodes outside its group.
   *
   * @param withinGroup whether A and B are replicas of the same group
   */
  LinkDirection(long seed, boolean withinGroup) {
    this.random = new Random(seed);
    this.withinGroup = withinGroup;
  }

  synchronized void set(LinkConditions next) {
    conditions = next;
    notifyAll();
  }

  /** Returns a random delay for the next chunk of bytes, according to the current conditions. */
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
   * @return the extra delay that the caller must still apply to bytes that the cut has held back,
   *     or zero if the direction was not cut
   */
  synchronized Duration awaitOpen() throws InterruptedException {
    Duration extraDelay = Duration.ZERO;
    while (conditions.cut()) {
      extraDelay = withinGroup ? Duration.ZERO : conditions.delay();
      wait();
    }
    return extraDelay;
  }
}
