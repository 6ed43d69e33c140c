package toystore.db.log;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One member's view of its contact with the other members of its group. This information is only
 * for monitoring: the replicated log bases no decision on it.
 *
 * @param leaderSilentMs milliseconds since the last message from the leader, or null if this member
 *     leads or has not heard from a leader
 * @param followers the other members by name; empty if this member is not the leader
 * @param transferObstacle the reason why this leader is not transferring leadership to the member
 *     with the highest id, which is the preferred leader. Null if this member is not the leader, or
 *     is about to transfer leadership
 */
public record GroupContact(
    @Nullable Long leaderSilentMs,
    Map<String, Follower> followers,
    @Nullable String transferObstacle) {

  /** The value for a member that is closed, or that has no information about other members. */
  public static final GroupContact NONE = new GroupContact(null, Map.of(), null);

  /**
   * The longest time without a response after which a follower still counts as reachable. After
   * this time, the leader assumes that the follower is down, hangs or is cut off.
   */
  static final long MAX_SILENT_MS = 500;

  public GroupContact {
    followers = Map.copyOf(followers);
  }

  /**
   * The contact of a leader with one follower.
   *
   * @param silentMs milliseconds since the follower last responded
   * @param roundTripNanos the time between the last request that the follower answered and its
   *     response, or null if it is unknown
   * @param unconfirmed see {@link GroupContact#unconfirmed}
   */
  public record Follower(long silentMs, @Nullable Long roundTripNanos, long unconfirmed) {}

  /**
   * Returns the number of committed entries that a follower has not confirmed to the leader.
   *
   * <p>A follower may never have responded to this leader, for example because it is the previous
   * leader and has crashed. The leader then has no information about that follower's log. In this
   * case the result counts only the entries of the leader's own term, and the follower may lack
   * more.
   *
   * @param matchIndex the last index that the follower has confirmed to this leader, or -1
   */
  public static long unconfirmed(long matchIndex, long firstIndexOfTerm, long commitIndex) {
    return Math.max(0, commitIndex - (matchIndex < 0 ? firstIndexOfTerm - 1 : matchIndex));
  }

  /**
   * Returns a message that explains why the leader does not transfer leadership to the given
   * member.
   *
   * @param silentMs milliseconds since the member last responded
   * @param missing the number of committed entries that the log of the member lacks, or null if it
   *     is unknown
   * @param refused whether the member has refused leadership
   */
  public static String obstacle(
      String member, long silentMs, @Nullable Long missing, boolean refused) {
    if (silentMs > MAX_SILENT_MS) {
      return member + " does not answer";
    }
    if (refused) {
      return member
          + " does not accept leadership: it cannot serve clients yet, or was asked to decline";
    }
    if (missing == null) {
      return member + " has not answered the new leader yet";
    }
    return missing > 0
        ? member + " lacks " + missing + (missing == 1 ? " entry" : " entries")
        : member + " has not kept up for long enough yet";
  }
}
