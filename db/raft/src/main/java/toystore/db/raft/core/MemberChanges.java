package toystore.db.raft.core;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * Changes the members of a group (Ongaro's thesis §4.1 to §4.3), and tells members that have missed
 * such changes who the members are. Like {@link Raft}, this class only makes decisions.
 *
 * <p>A member that has installed a state may have missed changes, so it asks the others. Until it
 * knows the members, it votes but starts no election.
 *
 * <p>A new member catches up before it counts, and a leader never removes itself.
 */
public final class MemberChanges {
  private final Raft raft;
  private final Membership membership;
  private final FollowerProgress followers;
  private final EntryLog log;

  MemberChanges(Raft raft, Membership membership, FollowerProgress followers, EntryLog log) {
    this.raft = raft;
    this.membership = membership;
    this.followers = followers;
    this.log = log;
  }

  public MemberHistory memberHistory() {
    return membership.history();
  }

  /** The other members whose messages this member accepts. */
  public List<Member> knownMembers() {
    return List.copyOf(membership.known());
  }

  /**
   * Accepts the messages of a member that this member's log does not name yet. A member whose log
   * lacks the last entries needs them from a leader that was added since.
   */
  public void introduce(Member member) {
    membership.introduce(member);
  }

  /**
   * Sends entries to a new member that does not count yet, so that it catches up before it is added
   * (thesis §4.2.1). There is one such member at a time.
   *
   * @param learner the new member, or null to stop
   */
  public void replicateToLearner(@Nullable Member learner, long now) {
    membership.learner(learner);
    followers.membersChanged(membership, now);
  }

  /**
   * Returns why this leader must not propose these members now, or null if it may. Two majorities
   * always have a common member if the lists differ by one member. Therefore, the previous change
   * must be committed first. An entry of this term must also be committed: otherwise, an earlier
   * leader may still commit a different change.
   */
  public @Nullable String refusalOfMembers(Collection<Member> members) {
    MemberList next = new MemberList(log.lastPosition(), List.copyOf(members));
    if (raft.role() != Raft.Role.LEADER) {
      return "this member does not lead";
    }
    if (raft.commitIndex() < raft.firstIndexOfTerm()) {
      return "this leader has not committed an entry of its term yet";
    }
    if (membership.current().position().index() > raft.commitIndex()) {
      return "the previous change of the members is not committed yet";
    }
    return next.isKnown() && next.differsByOneMember(membership.current())
        ? null
        : "only one member can be added or removed at a time";
  }

  /**
   * Appends an entry that changes the members. The new list counts at once, also for earlier
   * entries.
   *
   * @throws IllegalStateException if {@link #refusalOfMembers} returns a reason
   */
  public LogEntry proposeMembers(Collection<Member> members, long now) {
    String refusal = refusalOfMembers(members);
    if (refusal != null) {
      throw new IllegalStateException(refusal);
    }
    return appendMembers(members, now);
  }

  /**
   * Appends a list of members without any check, so that a simulation can plant a mistake. A node
   * calls {@link #proposeMembers}.
   */
  public LogEntry appendMembers(Collection<Member> members, long now) {
    LogEntry entry = Membership.entry(new LogPosition(raft.term(), log.lastIndex() + 1), members);
    membership.beforeAppend(List.of(entry));
    log.append(List.of(entry));
    followers.membersChanged(membership, now);
    return entry;
  }

  /**
   * The position as of which this member must learn the members of the group from another member.
   * Null if it knows them.
   */
  public @Nullable LogPosition unknownMembersPosition() {
    return membership.history().unknownPosition();
  }

  /**
   * Returns the members as of a committed entry for another member, or null if they are not
   * certain. If the log of this member contains the entry, then it also has all entries before it
   * (Log Matching, Raft §5.3), even if this member does not know yet that they are committed.
   */
  public @Nullable MemberHistory membersAsOf(LogPosition committed) {
    long index = committed.index();
    boolean hasEntry =
        index > log.base().index()
            && index <= log.lastIndex()
            && log.termAt(index) == committed.term();
    return hasEntry || index <= raft.commitIndex() ? membership.history().asOf(index) : null;
  }

  /**
   * Handles the answer of another member to a question for the members.
   *
   * @param unknown the position in the question
   */
  public void membersLearned(LogPosition unknown, MemberHistory answer) {
    membership.learn(unknown, answer);
  }
}
