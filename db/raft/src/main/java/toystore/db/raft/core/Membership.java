package toystore.db.raft.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * One member's knowledge of who belongs to its group. The last member list in the Raft log is in
 * effect, even if its entry is not committed yet (Ongaro's thesis §4.1). If this entry is removed
 * from the log, the previous list takes effect again. This class stores each changed list durably
 * before the list's entry is appended to the log.
 */
final class Membership {
  private final Member self;
  private final EntryLog log;

  /** The other members whose messages this member accepts, with their addresses. */
  private final Map<String, Member> known = new HashMap<>();

  private MemberHistory history;
  private MemberList current;
  private boolean includesSelf;

  /**
   * A new member that receives entries but does not vote yet (thesis §4.2.1), or null if there is
   * no such member.
   */
  private @Nullable Member learner;

  /**
   * Restores the member lists that are stored with the log.
   *
   * @param settings the members from this node's settings, with their addresses. If no list is
   *     stored with the log, the group consists of these members
   */
  Membership(Member self, Collection<Member> settings, EntryLog log) {
    this.self = self;
    this.log = log;
    self.others(settings).forEach(member -> known.put(member.name(), member));
    MemberHistory recorded = log.recordedMembers();
    if (recorded == null) {
      this.history = MemberHistory.of(settings);
      this.current = history.latest();
      this.includesSelf = true;
      return;
    }
    this.history = withoutUnknownListIfAlone(recorded.agreeingWith(log));
    // Accept messages from the members of all lists, not only of the last list. A former member may
    // become the leader if the entry that removed it was never committed.
    for (MemberList list : history.lists()) {
      list.others(self).forEach(member -> known.putIfAbsent(member.name(), member));
    }
    this.current = withKnownAddresses(history.latest());
    this.includesSelf = current.contains(self.name());
    // Compare the lists rather than the MemberHistory records, because the generated equals method
    // of a record is slow on its first call.
    if (!history.lists().equals(recorded.lists())) {
      log.recordMembers(history);
    }
  }

  /**
   * Removes an unknown list from the end of the recorded lists, if the list before it contains only
   * this member. An unknown list is a placeholder for membership changes that this member may have
   * missed. The only member of a group cannot have missed such a change, even if it has lost the
   * end of its log.
   */
  private MemberHistory withoutUnknownListIfAlone(MemberHistory recorded) {
    int count = recorded.lists().size();
    if (recorded.latest().isKnown() || count < 2) {
      return recorded;
    }
    MemberList previous = recorded.lists().get(count - 2);
    return previous.size() == 1 && previous.contains(self.name())
        ? new MemberHistory(recorded.lists().subList(0, count - 1))
        : recorded;
  }

  /**
   * Returns the list with the addresses that this member already has, for example from its
   * settings. These addresses take precedence, because the addresses in a list may be outdated.
   */
  private MemberList withKnownAddresses(MemberList list) {
    list.others(self).forEach(member -> known.putIfAbsent(member.name(), member));
    List<Member> members =
        list.members().stream().map(m -> known.getOrDefault(m.name(), m)).toList();
    return new MemberList(list.position(), members);
  }

  /**
   * Returns the member list that is in effect. The list is empty if this member does not know who
   * the members are.
   */
  MemberList current() {
    return current;
  }

  MemberHistory history() {
    return history;
  }

  /** The other member with this name, or null if this member does not accept its messages. */
  @Nullable Member other(String name) {
    return known.get(name);
  }

  /**
   * Accepts the messages of another member from now on. This does not make that member a voting
   * member.
   */
  void introduce(Member member) {
    if (!member.name().equals(self.name())) {
      known.putIfAbsent(member.name(), member);
    }
  }

  Collection<Member> known() {
    return known.values();
  }

  /** Returns whether the current list contains this member. */
  boolean includesSelf() {
    return includesSelf;
  }

  void learner(@Nullable Member member) {
    learner = member;
    if (member != null) {
      known.put(member.name(), member);
    }
  }

  /** The members to which this member sends entries while it leads. */
  List<Member> followers() {
    List<Member> followers = new ArrayList<>(current.others(self));
    if (learner != null) {
      followers.add(learner);
    }
    return followers;
  }

  private void change(MemberHistory changed) {
    log.recordMembers(changed);
    use(changed);
  }

  /**
   * Updates the address of each member that was removed from the group and has been added again
   * with another address. The new address comes from the list that added the member again, because
   * the settings do not contain it.
   */
  private void adoptNewAddresses(MemberHistory changed) {
    Map<String, Member> listed = new HashMap<>();
    MemberList previous = changed.initial();
    for (MemberList list : changed.lists()) {
      for (Member member : list.others(self)) {
        Member before = listed.put(member.name(), member);
        boolean returns = before != null && previous.isKnown() && !previous.contains(member.name());
        if (returns && !member.equals(before) && !history.lists().contains(list)) {
          known.put(member.name(), member);
        }
      }
      previous = list;
    }
  }

  private void use(MemberHistory changed) {
    adoptNewAddresses(changed);
    history = changed;
    current = withKnownAddresses(changed.latest());
    includesSelf = current.contains(self.name());
    if (learner != null && current.contains(learner.name())) {
      learner = null;
    }
  }

  /**
   * Updates the member lists for entries that are about to be appended. Drops the lists at or after
   * the index of the first of these entries, and adds the lists that these entries contain.
   */
  void beforeAppend(List<LogEntry> entries) {
    long firstIndex = entries.getFirst().index();
    boolean changes = history.latest().position().index() >= firstIndex;
    for (LogEntry entry : entries) {
      changes |= entry.isMemberList();
    }
    if (changes) {
      MemberHistory changed = history.truncateFrom(firstIndex);
      for (LogEntry entry : entries) {
        changed = entry.isMemberList() ? changed.append(listIn(entry)) : changed;
      }
      change(changed);
    }
  }

  private static MemberList listIn(LogEntry entry) {
    try {
      return MemberListCodec.read(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reloads the member lists after the log was emptied. The log is emptied when this member has
   * fetched data from another member instead of receiving entries.
   */
  void afterReset() {
    MemberHistory recorded = log.recordedMembers();
    if (recorded != null) {
      use(recorded);
    }
  }

  /**
   * Stores the member lists with which another member has answered this member's request. Ignores
   * the answer if this member does not need it any more. See {@link MemberHistory#learn}.
   *
   * @param unknown the log position for which this member has requested the member list
   */
  void learn(LogPosition unknown, MemberHistory answer) {
    if (unknown.equals(history.unknownPosition())) {
      change(history.learn(answer));
    }
  }

  /** Creates the log entry that changes the group to these members. */
  static LogEntry entry(LogPosition position, Collection<Member> members) {
    return MemberListCodec.write(new MemberList(position, List.copyOf(members)));
  }
}
