package toystore.db.log;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Changes the members of a group while the group runs. Only one member at a time is added or
 * removed. The settings of the members may keep naming the members before the last change until
 * their next start, but not longer.
 */
public interface GroupMembership {
  /** A removal must leave this many members, so that the loss of one disk loses no entry. */
  int FEWEST_MEMBERS = 2;

  /**
   * The names of the members of the group. The last change may not be committed yet. Empty if this
   * member does not know the members yet.
   */
  List<String> names();

  /**
   * Adds a member to the group. Only the leader can do this. The new member must be running, with
   * log files that {@link LogEngine#createWithoutVote} has created for the present term of the
   * group. It first gets the entries of the log without counting for a majority. It counts after it
   * has caught up.
   *
   * <p>If this is a member already, this method only makes sure that its addition is committed.
   *
   * @param timeout the time limit for the whole change
   * @throws IOException if the member was not added, or if this is unknown. The caller may try
   *     again
   */
  void addMember(Member member, Duration timeout) throws IOException;

  /**
   * Removes a member from the group. Only the leader can do this, and it cannot remove itself. A
   * majority of the other members must respond and have nearly all entries, and at least two
   * members must remain. The caller stops the removed member afterwards.
   *
   * <p>If there is no such member, this method only makes sure that the removal is committed. After
   * this method has returned, no later leader counts the member.
   *
   * @param timeout the time limit for the whole change
   * @throws IOException if the member was not removed, or if this is unknown. The caller may try
   *     again
   */
  void removeMember(String name, Duration timeout) throws IOException;

  /**
   * Checks the rules of {@link #removeMember} that depend only on the names of the members.
   *
   * @throws IOException if the leader must not remove the member
   */
  static void requireRemovable(String name, String leader, List<String> members)
      throws IOException {
    if (name.equals(leader)) {
      throw new IOException(name + " leads; another member must lead before it can be removed");
    }
    if (members.contains(name) && members.size() <= FEWEST_MEMBERS) {
      throw new IOException(
          "without " + name + ", the group would have fewer than " + FEWEST_MEMBERS + " members");
    }
  }
}
