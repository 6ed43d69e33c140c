package toystore.db.raft.core;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * Changes the members of a group (Ongaro's thesis §4.1 to §4.3), and supplies the member list to
 * members that have missed such changes. Like {@link Raft}, this class only makes decisions: it
 * sends no message and never waits.
 *
 * <p>A member that has fetched data from another member instead of receiving log entries may have
 * missed membership changes. So it asks the other members for the member list. Until it gets the
 * list, it votes but starts no election.
 *
 * <p>A new member catches up with the Raft log before it becomes a voting member. A leader never
 * removes itself.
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
   * Makes this member accept messages from another member, even if its member lists do not contain
   * that member yet. This is needed if this member's log is behind. One of the missing entries may
   * have added the current leader to the group, and only the leader can send these entries.
   */
  public void introduce(Member member) {
    membership.introduce(member);
  }

  /**
   * Makes this leader send entries to a learner: a new member that does not vote yet. The learner
   * can then catch up before it is added (thesis §4.2.1). There is at most one learner at a time.
   *
   * @param learner the new member, or null to stop sending entries to the current learner
   */
  public void replicateToLearner(@Nullable Member learner, long now) {
    membership.learner(learner);
    followers.membersChanged(membership, now);
  }

  /**
   * Returns why this leader must not propose this member list now, or null if it may propose the
   * list.
   *
   * <p>A majority of the old list and a majority of the new list always overlap if the lists differ
   * by only one member. So a change may add or remove only one member, and the previous change must
   * be committed first. The leader must also have committed an entry of its own term. Otherwise, an
   * earlier leader could still commit a different change.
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
   * Appends an entry that changes the members. The new list takes effect at once, before it is
   * committed. From then on, it also defines the majority that commits earlier entries.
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
   * Appends a member list without any safety check, so that a simulation can make an unsafe change
   * on purpose. Production code calls {@link #proposeMembers} instead.
   */
  public LogEntry appendMembers(Collection<Member> members, long now) {
    LogEntry entry = Membership.entry(new LogPosition(raft.term(), log.lastIndex() + 1), members);
    membership.beforeAppend(List.of(entry));
    log.append(List.of(entry));
    followers.membersChanged(membership, now);
    return entry;
  }

  /**
   * Returns the log position for which this member must ask another member for the member list.
   * Returns null if this member already knows the list.
   */
  public @Nullable LogPosition unknownMembersPosition() {
    return membership.history().unknownPosition();
  }

  /**
   * Returns the group's first member list and the list that was in effect at a committed entry, for
   * another member that has asked for them. Returns null if this member cannot be sure of these
   * lists.
   *
   * <p>This member can answer even if it does not know yet that the entry is committed, as long as
   * its own log contains the entry. All earlier entries in its log then equal the committed entries
   * too (Log Matching, Raft §5.3).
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
   * Stores the member lists that another member has returned from {@link #membersAsOf}.
   *
   * @param unknown the position for which this member has asked; see {@link
   *     #unknownMembersPosition}
   */
  public void membersLearned(LogPosition unknown, MemberHistory answer) {
    membership.learn(unknown, answer);
  }
}
