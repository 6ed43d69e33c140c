package toystore.db.raft.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * The members of a group, as an entry of the Raft log lists them. Raft (§6) calls this a
 * configuration.
 *
 * <p>Two lists have the same members if the names and ids are equal. The addresses may differ,
 * because a member normally takes addresses from its settings. A list stores the addresses that
 * were known when the list was made, and they are used only for members that are missing from the
 * settings.
 *
 * @param position the position of the entry that contains this list, or {@link LogPosition#NONE}
 *     for the list with which the group was created
 * @param members the members, ordered by id; empty if this list is a placeholder for a list that
 *     the local member does not know
 */
public record MemberList(LogPosition position, List<Member> members) {
  public MemberList {
    List<Member> sorted = new ArrayList<>(members);
    sorted.sort(Comparator.comparingInt(Member::id));
    for (int i = 0; i < sorted.size(); i++) {
      Member member = sorted.get(i);
      if (!isWord(member.name()) || !isWord(member.host())) {
        throw new IllegalArgumentException("not a name or an address: " + member);
      }
      for (Member earlier : sorted.subList(0, i)) {
        if (earlier.id() == member.id() || earlier.name().equals(member.name())) {
          throw new IllegalArgumentException("two members have the name or the id of " + member);
        }
      }
    }
    members = List.copyOf(sorted);
  }

  private static boolean isWord(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isWhitespace(text.charAt(i))) {
        return false;
      }
    }
    return !text.isEmpty();
  }

  /** Returns whether this list has members. An empty list is a placeholder for an unknown list. */
  public boolean isKnown() {
    return !members.isEmpty();
  }

  public int size() {
    return members.size();
  }

  /** Returns whether the list contains a member with this name. */
  public boolean contains(String name) {
    for (Member member : members) {
      if (member.name().equals(name)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether both lists contain the same names and ids. Ignores the addresses. */
  public boolean hasSameMembers(MemberList other) {
    return countMissingIn(other) == 0 && other.countMissingIn(this) == 0;
  }

  /**
   * Returns whether the two lists differ by exactly one added or removed member. Only then may a
   * group change from one list to the other in a single step (Ongaro's thesis §4.1).
   */
  boolean differsByOneMember(MemberList other) {
    return countMissingIn(other) + other.countMissingIn(this) == 1;
  }

  private long countMissingIn(MemberList other) {
    return members.stream()
        .filter(member ->
            other.members.stream()
                .noneMatch(same -> same.id() == member.id() && same.name().equals(member.name())))
        .count();
  }

  /** Returns the names and the ids, for messages to an operator. */
  public String describe() {
    return members.stream()
        .map(member -> member.name() + " (id " + member.id() + ")")
        .collect(Collectors.joining(", "));
  }

  /** Returns all members except {@code self}. */
  public Collection<Member> others(Member self) {
    return self.others(members);
  }
}
