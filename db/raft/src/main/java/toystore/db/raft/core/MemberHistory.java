package toystore.db.raft.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * The member lists (Raft's configurations) that one member's Raft log has contained, oldest first.
 * The first list contains the members with which the group was created. It never changes, so it
 * identifies the group.
 *
 * <p>A member can skip log entries by installing a state, that is, by fetching data from another
 * member. It then does not know the member lists in the skipped entries. An <i>unknown list</i>,
 * which has no members, marks this gap. While an unknown list is the last list, the member does not
 * know who belongs to the group, and must ask another member for the real list.
 *
 * @param lists the lists, ordered by their log positions; at least one
 */
public record MemberHistory(List<MemberList> lists) {
  /**
   * The position of the unknown list that {@link #learn} inserts directly after the first list.
   * When a member asks another member for a list that it has missed, the answer contains only the
   * group's first list and the requested list. The inserted unknown list records that other lists
   * may lie between these two.
   */
  private static final LogPosition FIRST_ENTRY = new LogPosition(0, 0);

  public MemberHistory {
    lists = List.copyOf(lists);
    if (lists.isEmpty()) {
      throw new IllegalArgumentException("a group has at least one list of members");
    }
  }

  /** Returns the member history of a new group with these members. */
  public static MemberHistory of(Collection<Member> members) {
    return new MemberHistory(List.of(new MemberList(LogPosition.NONE, List.copyOf(members))));
  }

  /**
   * Returns a member history that has only an unknown list, for a member that joins a running
   * group.
   */
  public static MemberHistory unknown() {
    return of(List.of());
  }

  /** The list with which the group was created. */
  public MemberList initial() {
    return lists.getFirst();
  }

  /**
   * Returns the list that is in effect: the last list in the log, even if its entry is not
   * committed yet.
   */
  public MemberList latest() {
    return lists.getLast();
  }

  /** Returns only the first and the last list. */
  public MemberHistory summary() {
    return lists.size() <= 2 ? this : new MemberHistory(List.of(initial(), latest()));
  }

  MemberHistory append(MemberList list) {
    List<MemberList> appended = new ArrayList<>(lists);
    appended.add(list);
    return new MemberHistory(appended);
  }

  /**
   * Returns this member history without the lists whose entries have this index or a higher index.
   */
  MemberHistory truncateFrom(long index) {
    return latest().position().index() < Math.max(0, index)
        ? this
        : new MemberHistory(
            lists.stream().filter(list -> list.position().index() < Math.max(0, index)).toList());
  }

  /**
   * Returns this member history without the lists whose entries are missing from the log. A crash
   * can remove such entries from the end of the log.
   */
  MemberHistory agreeingWith(EntryLog log) {
    for (MemberList list : lists) {
      LogPosition position = list.position();
      if (position.index() > log.lastIndex()
          || (position.index() > log.base().index()
              && log.termAt(position.index()) != position.term())) {
        return truncateFrom(position.index());
      }
    }
    return this;
  }

  /**
   * Returns this member history with an unknown list at this position, which replaces any lists
   * from this position on. Call this method when the log restarts after this position because a
   * state was installed. The skipped entries may contain membership changes that this member has
   * never seen.
   */
  public MemberHistory withUnknownAt(LogPosition position) {
    return truncateFrom(position.index()).append(new MemberList(position, List.of()));
  }

  /**
   * Returns the log position for which this member must ask another member for the member list.
   * Returns null if both the first list and the last list are known.
   */
  @Nullable LogPosition unknownPosition() {
    return latest().isKnown() && initial().isKnown() ? null : unknownList().position();
  }

  private MemberList unknownList() {
    return latest().isKnown() ? initial() : latest();
  }

  /**
   * Returns the first list and the list that was in effect at this index. Returns null if this
   * member cannot be sure of both lists. The index -1 means the time before the first entry, when
   * the first list was in effect.
   */
  @Nullable MemberHistory asOf(long index) {
    MemberHistory past = truncateFrom(index + 1);
    List<MemberList> later = lists.subList(past.lists().size(), lists.size());
    if (index >= 0 && !later.stream().allMatch(MemberList::isKnown)) {
      // An unknown list comes after this index, so this member has skipped entries by installing a
      // state. The skipped entries may include membership changes at or before this index.
      //
      // A known list between this index and the unknown list does not rule that out. Its entry may
      // come from an uncommitted part of the log that the installed state has replaced, and the
      // committed entries at those indexes may be different.
      return null;
    }
    past = past.summary();
    return past.initial().isKnown() && past.latest().isKnown() ? past : null;
  }

  /**
   * Returns a member history in which another member's answer replaces all lists up to and
   * including the unknown list that this member has asked about. Later lists are kept.
   *
   * @param answer the result of {@link #asOf} on another member, for the index of this member's
   *     {@link #unknownPosition}
   */
  MemberHistory learn(MemberHistory answer) {
    List<MemberList> learned = new ArrayList<>(answer.lists());
    if (answer.latest().position().index() > 0) {
      learned.add(1, new MemberList(FIRST_ENTRY, List.of()));
    }
    long unknown = unknownList().position().index();
    lists.stream().filter(list -> list.position().index() > unknown).forEach(learned::add);
    return new MemberHistory(learned);
  }
}
