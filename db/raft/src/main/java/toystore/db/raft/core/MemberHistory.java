package toystore.db.raft.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * All lists of members in one log, the oldest first. The first list is the one with which the group
 * was created. It never changes, so it identifies the group.
 *
 * <p>A member that has installed a state does not know the lists in the entries that it did not
 * get. Then the last list is an unknown one, until the member has asked its leader.
 *
 * @param lists the lists, ordered by their positions; at least one
 */
public record MemberHistory(List<MemberList> lists) {
  /** Stands for the lists between the first one and the one that a member has asked for. */
  private static final LogPosition FIRST_ENTRY = new LogPosition(0, 0);

  public MemberHistory {
    lists = List.copyOf(lists);
    if (lists.isEmpty()) {
      throw new IllegalArgumentException("a group has at least one list of members");
    }
  }

  /** The history of a new group. */
  public static MemberHistory of(Collection<Member> members) {
    return new MemberHistory(List.of(new MemberList(LogPosition.NONE, List.copyOf(members))));
  }

  /** The history of a member that joins a running group. */
  public static MemberHistory unknown() {
    return of(List.of());
  }

  /** The list with which the group was created. */
  public MemberList initial() {
    return lists.getFirst();
  }

  /** The list that counts: the last one in the log, even if its entry is not committed yet. */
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

  /** Removes the lists in the entry at this index and in all later entries. */
  MemberHistory truncateFrom(long index) {
    return latest().position().index() < Math.max(0, index)
        ? this
        : new MemberHistory(
            lists.stream().filter(list -> list.position().index() < Math.max(0, index)).toList());
  }

  /** Removes the lists whose entries a crash has removed from the end of the log. */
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
   * Records that the log now begins after this position, because a state was installed. The
   * installed state may contain changes of the list that this member has never seen.
   */
  public MemberHistory withUnknownAt(LogPosition position) {
    return truncateFrom(position.index()).append(new MemberList(position, List.of()));
  }

  /**
   * The position of the entry as of which this member must learn the list, or null if there is
   * none.
   */
  @Nullable LogPosition unknownPosition() {
    return latest().isKnown() && initial().isKnown() ? null : unknownList().position();
  }

  private MemberList unknownList() {
    return latest().isKnown() ? initial() : latest();
  }

  /**
   * Returns the first list, and the list that counts for a log which ends at this index. Returns
   * null if this member does not know them. No entry comes before index 0, so the answer for the
   * index -1 is always the first list.
   */
  @Nullable MemberHistory asOf(long index) {
    MemberHistory past = truncateFrom(index + 1);
    List<MemberList> later = lists.subList(past.lists().size(), lists.size());
    if (index >= 0 && !later.stream().allMatch(MemberList::isKnown)) {
      // A later list is unknown because this member has installed a state. The state may also
      // contain changes of the members up to this index, which this member has never seen. Known
      // lists in between prove nothing, because their entries may never have been committed.
      return null;
    }
    past = past.summary();
    return past.initial().isKnown() && past.latest().isKnown() ? past : null;
  }

  /**
   * Replaces the unknown lists.
   *
   * @param answer what {@link #asOf} has returned on another member for {@link #unknownPosition}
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
