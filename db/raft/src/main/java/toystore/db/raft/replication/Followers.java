package toystore.db.raft.replication;

import java.util.List;
import toystore.db.log.Member;

/**
 * The replicators of a leader. Decides which followers get a new entry at once.
 *
 * <p>If all members run on one host, they share its cores and its disk. The work of a follower that
 * the majority does not need then only delays the commit. Such a follower gets several entries
 * together, a few milliseconds later (decision 23). The commit rules do not depend on this choice,
 * so a wrong choice only delays an entry by these milliseconds.
 *
 * @param replicators one replicator for each follower, ordered by the ids of the followers
 * @param needed the number of followers that must get a new entry at once
 */
public record Followers(List<FollowerReplicator> replicators, int needed) {
  public Followers {
    replicators = List.copyOf(replicators);
  }

  /**
   * Returns the number of followers that must get a new entry at once. These are all followers if
   * the group has several hosts, or while a member joins or the leader leaves.
   *
   * @param members all members of the group
   * @param followers the members to which the leader sends entries, including a member that joins
   */
  public static int needed(List<Member> members, List<Member> followers) {
    boolean isSteady = followers.size() == members.size() - 1;
    boolean sharesHost =
        members.stream().allMatch(member -> member.host().equals(members.getFirst().host()));
    return isSteady && sharesHost ? members.size() / 2 : followers.size();
  }

  /**
   * Sends new entries at once to as many followers that keep up as are needed, and later to the
   * others. The highest ids come first, because the follower with the highest id should take over
   * from a failed leader, and needs the longest log for that. Does not block.
   */
  public void sendEntries() {
    int missing = needed;
    for (int i = replicators.size() - 1; i >= 0; i--) {
      FollowerReplicator replicator = replicators.get(i);
      if (missing == 0) {
        replicator.sendLater();
      } else {
        replicator.trySend();
        if (replicator.keepsUp()) {
          missing--;
        }
      }
    }
  }

  /**
   * Sends new entries to all followers at once, and heartbeats if a read has started. Does not
   * block.
   */
  public void sendToAll() {
    replicators.forEach(FollowerReplicator::trySend);
  }
}
