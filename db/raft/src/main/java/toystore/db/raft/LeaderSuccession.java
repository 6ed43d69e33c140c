package toystore.db.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.Raft;

/**
 * Chooses the successor of a leader whose process has ended. The successor starts an election
 * without waiting for its election timeout.
 *
 * <p>The successor is the member with the most up-to-date Raft log among the members that respond.
 * If several logs are equally up to date, the member with the highest id is chosen. The other
 * members can therefore vote for the successor (Raft §5.4.1), so one election is usually enough.
 * Because only the successor starts an election, no random timeout is needed to avoid split votes
 * (§5.2).
 *
 * <p>A wrong choice costs one more election, and never loses an entry. If no member considers
 * itself the successor, a normal election starts after the election timeout.
 */
record LeaderSuccession(Member self, RaftNode node) {
  private static final System.Logger LOG = System.getLogger(LeaderSuccession.class.getName());

  /**
   * Starts an election if this member is the successor of a leader whose process has ended. Blocks
   * until the other members have responded and the election is over.
   */
  void leaderEnded(Member leader) {
    GroupView view = node.view();
    if (!isFollowing(view, leader, view.term())) {
      return;
    }
    List<Member> members = node.members();
    boolean successor =
        isSuccessor(self, view.lastLog(), lastLogOfOthers(leader, members), members.size());
    LOG.log(
        Level.INFO,
        "the process of {0} has ended: {1} {2}",
        leader.name(),
        self.name(),
        successor ? "starts an election" : "leaves the election to other members");
    if (successor && isFollowing(node.view(), leader, view.term())) {
      try {
        node.campaign().runWithoutPreVote();
      } catch (UncheckedIOException e) {
        // This member has already reported the storage failure as fatal, so the process halts.
        LOG.log(
            Level.WARNING,
            "no early election after the process of " + leader.name() + " has ended",
            e);
      }
    }
  }

  private static boolean isFollowing(GroupView view, Member leader, long term) {
    return view.role() == Raft.Role.FOLLOWER
        && leader.name().equals(view.leader())
        && view.term() == term;
  }

  /**
   * Whether {@code self} is the successor. Returns false if {@code self} and the members that
   * responded are not a majority.
   *
   * @param lastLog last log position of {@code self}
   * @param others last log positions of the other members that responded
   * @param groupSize number of members in the group
   */
  static boolean isSuccessor(
      Member self, LogPosition lastLog, Map<Member, LogPosition> others, int groupSize) {
    if ((others.size() + 1) * 2 <= groupSize) {
      return false;
    }
    return others.entrySet().stream()
        .allMatch(other -> {
          int order = lastLog.compareTo(other.getValue());
          return order > 0 || (order == 0 && self.id() > other.getKey().id());
        });
  }

  /**
   * Returns the last log position of each other member that responds. This method gets the
   * positions by sending pre-vote requests, because each response to a pre-vote contains the
   * voter's last log position.
   */
  private Map<Member, LogPosition> lastLogOfOthers(Member leader, List<Member> members) {
    Map<Member, LogPosition> lastLogs = new HashMap<>();
    for (Member other : leader.others(self.others(members))) {
      try {
        lastLogs.put(other, node.campaign().requestPreVote(other).lastLog());
      } catch (IOException e) {
        LOG.log(Level.INFO, "{0} does not respond: {1}", other.name(), e.getMessage());
      }
    }
    return lastLogs;
  }
}
