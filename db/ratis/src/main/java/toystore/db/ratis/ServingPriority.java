package toystore.db.ratis;

import java.time.Duration;

/**
 * Decides which priority a member should have in elections. A member that cannot serve clients has
 * the priority 0.
 *
 * <p>A leader reacts last. So if a failure affects all members, the followers have the priority 0
 * when the leader gets it too, and leadership stays where it is.
 */
final class ServingPriority {
  private static final int LEADER_FACTOR = 3;

  private final int id;
  private final long requiredNanos;
  private boolean able = true;

  /** Whether the service has ever reported a change. */
  private boolean changed;

  private long since;

  /**
   * @param required how long a service must be able to serve clients before its member is preferred
   *     again
   */
  ServingPriority(int id, Duration required) {
    this.id = id;
    this.requiredNanos = required.toNanos();
  }

  synchronized void report(boolean nowAble, long now) {
    if (nowAble != able) {
      able = nowAble;
      changed = true;
      since = now;
    }
  }

  /** The priority that this member should have now. */
  synchronized int wanted(boolean leads, long now) {
    if (!changed) {
      return id;
    }
    long unchanged = now - since;
    if (able) {
      // Otherwise, a leader would give leadership away because of one check that failed.
      return leads || unchanged >= requiredNanos ? id : 0;
    }
    return leads && unchanged < LEADER_FACTOR * requiredNanos ? id : 0;
  }
}
