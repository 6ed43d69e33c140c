package toystore.db.log;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Changes the members of a group while the group runs. Only one member at a time is added or
 * removed.
 *
 * <p>Each member's settings also list the members of the group. A running member can continue after
 * a change although its settings still contain the old list. The settings must be updated before
 * the member starts again.
 */
public interface GroupMembership {
  /**
   * The minimum number of members that must remain after a removal, so that the loss of one disk
   * loses no entry.
   */
  int FEWEST_MEMBERS = 2;

  /**
   * Returns the names of the group's members, or an empty list if this member has not learned them
   * yet. The list may include a membership change that is not committed yet.
   */
  List<String> names();

  /**
   * Adds a member to the group. Only the leader can do this. The new member must be running, with
   * log files that {@link LogEngine#createWithoutVote} has created for the current term of the
   * group. The new member first receives the entries of the log, and counts towards a majority only
   * after it has caught up.
   *
   * <p>If the member already belongs to the group, this method only makes sure that its addition is
   * committed.
   *
   * @param timeout the time limit for the whole change
   * @throws IOException if the member was not added, or if the outcome is unknown. The caller may
   *     retry
   */
  void addMember(Member member, Duration timeout) throws IOException;

  /**
   * Removes a member from the group. Only the leader can do this, and it cannot remove itself. A
   * majority of the remaining members must respond and have nearly all entries, and at least two
   * members must remain. The caller stops the removed member afterwards.
   *
   * <p>If the group has no member with this name, this method only makes sure that the removal is
   * committed. After this method has returned, no later leader counts the removed member towards a
   * majority.
   *
   * @param timeout the time limit for the whole change
   * @throws IOException if the member was not removed, or if the outcome is unknown. The caller may
   *     retry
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
