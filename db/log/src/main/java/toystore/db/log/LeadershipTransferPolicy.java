package toystore.db.log;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides when a leader may transfer leadership to another member. That member must first have kept
 * up with the Raft log for some time.
 *
 * <p>The leader checks the other members periodically. A member keeps up if, at each check, its log
 * contains all entries that were committed at the previous check. The member does not need the last
 * entry of the leader's log, because a follower is always a few entries behind under load.
 */
public final class LeadershipTransferPolicy {
  private final long requiredNanos;
  private final Map<String, Long> keptUpSince = new HashMap<>();
  private long previousCommitIndex = Long.MAX_VALUE;

  /**
   * Creates a policy.
   *
   * @param requiredNanos how long a member must have kept up with the log, in nanoseconds
   */
  public LeadershipTransferPolicy(long requiredNanos) {
    this.requiredNanos = requiredNanos;
  }

  /**
   * Discards the results of all earlier checks. The caller must call this method before each
   * transfer, and at each check while its own member is not the leader.
   */
  public void reset() {
    keptUpSince.clear();
    previousCommitIndex = Long.MAX_VALUE;
  }

  /**
   * Checks one other member.
   *
   * @param matchIndex index up to which the member's log is known to equal the leader's log
   * @param silentMs milliseconds since the member last responded
   * @return whether the leader may transfer leadership to the member now
   */
  public boolean mayTransferTo(String member, long matchIndex, long silentMs, long nowNanos) {
    if (matchIndex < previousCommitIndex || silentMs > GroupContact.MAX_SILENT_MS) {
      keptUpSince.remove(member);
      return false;
    }
    long since = keptUpSince.computeIfAbsent(member, m -> nowNanos);
    return nowNanos - since >= requiredNanos;
  }

  /**
   * Records that a member has refused leadership. The member must then keep up for the whole
   * required time again.
   */
  public void refused(String member) {
    keptUpSince.remove(member);
  }

  /**
   * Ends a check. At the next check, a member has kept up if its log contains all entries up to
   * this commit index.
   */
  public void checkFinished(long commitIndex) {
    previousCommitIndex = commitIndex;
  }
}
