package toystore.db.ratis;

import java.time.Duration;

/**
 * Decides which priority a member should have in elections. The priority is normally the id of the
 * member, and 0 if the member cannot serve clients.
 *
 * <p>A follower lowers its priority as soon as it cannot serve clients, whereas a leader first
 * waits for some time. If a failure affects all members, the followers therefore already have the
 * priority 0 when the leader lowers its own, and leadership does not move.
 */
final class ServingPriority {
  private static final int LEADER_FACTOR = 3;

  private final int id;
  private final long requiredNanos;
  private boolean able = true;

  /** Whether {@link #able} has ever changed. */
  private boolean changed;

  private long since;

  /**
   * Creates the priority of a member that is able to serve clients.
   *
   * @param required how long a follower must have been able to serve clients again before it gets
   *     its priority back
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

  /** Returns the priority that this member should have at the time {@code now}, in nanoseconds. */
  synchronized int wanted(boolean leads, long now) {
    if (!changed) {
      return id;
    }
    long unchanged = now - since;
    if (able) {
      // The member can serve clients again. A follower gets its priority back only after the
      // required time, but a leader has its priority at once. If a leader had to wait too, even a
      // very brief failure would lower its priority to 0 and make it give leadership away.
      return leads || unchanged >= requiredNanos ? id : 0;
    }
    return leads && unchanged < LEADER_FACTOR * requiredNanos ? id : 0;
  }
}
