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
 * What one member knows about the members of its group. The last list in the log counts, even if
 * its entry is not committed yet (Ongaro's thesis §4.1). If this entry is removed from the log, the
 * list before it counts again. Each change of the list is durable before the log changes.
 */
final class Membership {
  private final Member self;
  private final EntryLog log;

  /** The other members whose messages this member accepts, with their addresses. */
  private final Map<String, Member> known = new HashMap<>();

  private MemberHistory history;
  private MemberList current;
  private boolean includesSelf;

  /** A new member that receives entries, but does not count yet (thesis §4.2.1). */
  private @Nullable Member learner;

  /**
   * Restores the lists from the log.
   *
   * @param settings the members that the settings name, with their addresses. If the log contains
   *     no list, these members are the group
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
    this.history = withOwnList(recorded.agreeingWith(log));
    // A former member may lead if the entry that removed it was never committed.
    for (MemberList list : history.lists()) {
      list.others(self).forEach(member -> known.putIfAbsent(member.name(), member));
    }
    this.current = withKnownAddresses(history.latest());
    this.includesSelf = current.contains(self.name());
    // Compares the lists, not the histories, whose generated equals is slow at its first call.
    if (!history.lists().equals(recorded.lists())) {
      log.recordMembers(history);
    }
  }

  /** The only member of a group has seen every list, even if it has lost the end of its log. */
  private MemberHistory withOwnList(MemberHistory recorded) {
    int count = recorded.lists().size();
    if (recorded.latest().isKnown() || count < 2) {
      return recorded;
    }
    MemberList previous = recorded.lists().get(count - 2);
    return previous.size() == 1 && previous.contains(self.name())
        ? new MemberHistory(recorded.lists().subList(0, count - 1))
        : recorded;
  }

  /** Prefers the addresses in the settings, because a list may contain outdated ones. */
  private MemberList withKnownAddresses(MemberList list) {
    list.others(self).forEach(member -> known.putIfAbsent(member.name(), member));
    List<Member> members =
        list.members().stream().map(m -> known.getOrDefault(m.name(), m)).toList();
    return new MemberList(list.position(), members);
  }

  /** The list that counts. It is empty if this member does not know it. */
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
   * Accepts the messages of another member from now on. Its vote does not count more than before.
   */
  void introduce(Member member) {
    if (!member.name().equals(self.name())) {
      known.putIfAbsent(member.name(), member);
    }
  }

  Collection<Member> known() {
    return known.values();
  }

  /** Whether the current list names this member. */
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

  /** A member that was removed may return with another address, which the settings do not know. */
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
   * Adapts the list to entries that will be appended next. They replace all entries from their
   * first index on.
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

  /** Reads the list again after the log was emptied, because a state was installed. */
  void afterReset() {
    MemberHistory recorded = log.recordedMembers();
    if (recorded != null) {
      use(recorded);
    }
  }

  /** Accepts the answer of another member; see {@link MemberHistory#learn}. */
  void learn(LogPosition unknown, MemberHistory answer) {
    if (unknown.equals(history.unknownPosition())) {
      change(history.learn(answer));
    }
  }

  /** Creates the entry that changes the list. */
  static LogEntry entry(LogPosition position, Collection<Member> members) {
    return MemberListCodec.write(new MemberList(position, List.copyOf(members)));
  }
}
