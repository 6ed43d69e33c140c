package toystore.db.raft.core;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import toystore.db.log.Member;

/**
 * A leader's knowledge of its followers in one term: up to which index their logs match the
 * leader's log, and when the leader last heard from each follower. Times are in nanoseconds.
 */
public final class FollowerProgress {
  private static final class Follower {
    private long matchIndex = -1;
    private long lastContact;
    private long lastResponse;

    /**
     * Whether the follower is a voting member, and so counts toward a majority. False for a new
     * member that is still catching up.
     */
    private boolean counts;

    private Follower(long now) {
      lastContact = now;
      lastResponse = now;
    }
  }

  private final Map<String, Follower> followers = new HashMap<>();

  /** The number of voting members, including the leader if {@link #leaderCounts} is true. */
  private int groupSize;

  /**
   * Whether the leader itself counts toward a majority. False for a leader that was removed from
   * the group, which keeps leading until its removal is committed.
   */
  private boolean leaderCounts;

  /**
   * Starts a new term, and forgets everything about the earlier term. Assumes that each follower
   * has just responded.
   */
  void reset(Membership membership, long now) {
    followers.clear();
    membersChanged(membership, now);
  }

  /**
   * Adds and removes followers to match a changed member list. Keeps the progress of the followers
   * that remain.
   */
  void membersChanged(Membership membership, long now) {
    Map<String, Follower> previous = Map.copyOf(followers);
    followers.clear();
    MemberList current = membership.current();
    for (Member member : membership.followers()) {
      Follower follower = previous.getOrDefault(member.name(), new Follower(now));
      follower.counts = current.contains(member.name());
      followers.put(member.name(), follower);
    }
    groupSize = current.size();
    leaderCounts = membership.includesSelf();
  }

  /**
   * Records that a follower is alive, although it may be too busy to respond. Ignores members that
   * are not followers.
   */
  public void recordContact(String name, long now) {
    Follower follower = followers.get(name);
    if (follower != null) {
      follower.lastContact = now;
    }
  }

  /** Records that a follower has responded to a request. */
  void recordResponse(String name, long now) {
    Follower follower = followers.get(name);
    if (follower != null) {
      follower.lastContact = now;
      follower.lastResponse = now;
    }
  }

  /**
   * Records that a follower's log equals the leader's log up to this index. The match index never
   * decreases.
   */
  void recordMatch(String name, long index) {
    Follower follower = followers.get(name);
    if (follower != null) {
      follower.matchIndex = Math.max(follower.matchIndex, index);
    }
  }

  boolean isFollower(String name) {
    return followers.containsKey(name);
  }

  /** The index up to which a follower's log is known to equal the leader's log, or -1. */
  public long matchIndex(String name) {
    Follower follower = followers.get(name);
    return follower == null ? -1 : follower.matchIndex;
  }

  /**
   * Returns the time since a follower last responded to a request. Calls to {@link #recordContact}
   * do not reset this time, because a follower whose disk hangs is alive but does not respond.
   */
  public long nanosSinceResponse(String name, long now) {
    Follower follower = followers.get(name);
    return follower == null ? Long.MAX_VALUE : now - follower.lastResponse;
  }

  /**
   * Returns whether the leader has heard from a majority of the group within the last {@code
   * withinNanos}. The leader includes itself if it is a voting member.
   */
  public boolean heardFromMajority(long now, long withinNanos) {
    long heard =
        followers.values().stream()
            .filter(f -> f.counts && now - f.lastContact <= withinNanos)
            .count();
    return 2 * (heard + (leaderCounts ? 1 : 0)) > groupSize;
  }

  /**
   * The highest index up to which a majority of the group has the leader's entries.
   *
   * @param ownIndex index up to which the leader's own log is durable
   */
  long majorityIndex(long ownIndex) {
    long[] indexes = new long[groupSize];
    int i = 0;
    for (Follower follower : followers.values()) {
      if (follower.counts) {
        indexes[i++] = follower.matchIndex;
      }
    }
    if (leaderCounts) {
      indexes[i] = ownIndex;
    }
    Arrays.sort(indexes);
    return indexes[(indexes.length - 1) / 2];
  }
}
