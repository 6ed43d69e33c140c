package toystore.db.ratis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.jspecify.annotations.Nullable;

/**
 * The replication progress of one follower, as the leader sees it.
 *
 * @param matchIndex index up to which the follower's log is known to equal the leader's log, or -1
 *     if the follower has not confirmed any entry to this leader
 * @param silentMs milliseconds since the follower last responded
 */
record FollowerStatus(long matchIndex, long silentMs) {
  /** Maps the name of each follower to its status. Empty if this member is not the leader. */
  static Map<String, FollowerStatus> of(DivisionInfo info) {
    Map<String, FollowerStatus> followers = new HashMap<>();
    long[] match = info.getFollowerMatchIndices();
    if (info.isLeader() && match != null) {
      List<ServerRpcProto> peers = role(info).getLeaderInfo().getFollowerInfoList();
      for (int i = 0; i < Math.min(match.length, peers.size()); i++) {
        followers.put(
            peers.get(i).getId().getId().toStringUtf8(),
            new FollowerStatus(match[i], peers.get(i).getLastRpcElapsedTimeMs()));
      }
    }
    return followers;
  }

  /**
   * Returns the milliseconds since the last message from the leader, or null if this member is not
   * following a leader.
   */
  static @Nullable Long leaderSilentMs(DivisionInfo info) {
    RoleInfoProto role = role(info);
    return info.isFollower() && role.getFollowerInfo().hasLeaderInfo()
        ? Long.valueOf(role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs())
        : null;
  }

  /**
   * Reads the role of this member, with one retry. Ratis 3.3.1 reads the role without a lock, and
   * throws if the leader steps down during the read. The retry then sees the new role. Without the
   * retry, {@link RatisMonitor} would treat the exception as fatal, and halt a member that is only
   * transferring leadership.
   */
  private static RoleInfoProto role(DivisionInfo info) {
    try {
      return info.getRoleInfoProto();
    } catch (IllegalStateException _) {
      return info.getRoleInfoProto();
    }
  }

  /**
   * Returns the number of committed entries that the follower lacks, or null if the leader does not
   * know that number yet.
   */
  @Nullable Long lag(long commitIndex) {
    return matchIndex < 0 ? null : Long.valueOf(Math.max(0, commitIndex - matchIndex));
  }

  /**
   * Maps the names of the followers to the number of committed entries that their logs lack.
   * Followers whose position is unknown are absent.
   */
  static Map<String, Long> lag(DivisionInfo info, long commitIndex) {
    Map<String, Long> lag = new HashMap<>();
    of(info)
        .forEach((name, follower) -> {
          Long missing = follower.lag(commitIndex);
          if (missing != null) {
            lag.put(name, missing);
          }
        });
    return lag;
  }
}
