package toystore.lab.simulation;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.log.InMemoryEntryLog;

/**
 * Checks the safety properties of Raft in a simulation (§5.2 to §5.4 and figure 3 of the Raft
 * paper).
 */
final class SafetyChecker {
  private final LongSupplier clock;
  private final Map<Long, String> leaderOfTerm = new HashMap<>();

  /** Every entry that at least one member has treated as committed, by index. */
  private final Map<Long, LogEntry> committed = new HashMap<>();

  /**
   * For the index of each committed entry, an upper bound of the term in which the entry was
   * committed. The bound is the current term of the first member that was seen to treat the entry
   * as committed.
   */
  private final Map<Long, Long> committedInTerm = new HashMap<>();

  private long lastCommitted = -1;

  SafetyChecker(LongSupplier clock) {
    this.clock = clock;
  }

  int committedCount() {
    return committed.size();
  }

  /** Returns the index of the last committed entry, or -1 if no entry is committed. */
  long lastCommitted() {
    return lastCommitted;
  }

  /**
   * Checks Election Safety and Leader Completeness for a newly elected leader.
   *
   * <p>The leader must have every entry that was committed in an earlier term. It may lack entries
   * that were committed in a later term. This can happen if its votes arrive late, so that it wins
   * an old term after a newer leader has already committed entries.
   */
  void checkNewLeader(SimulatedMember leader) {
    long term = leader.raft().term();
    String other = leaderOfTerm.putIfAbsent(term, leader.name());
    require(other == null || other.equals(leader.name()), () -> "two leaders in term " + term);
    InMemoryEntryLog log = leader.log();
    committed.forEach((index, entry) -> {
      if (index > log.base().index() && committedInTerm.getOrDefault(index, term) < term) {
        require(
            index <= log.lastIndex() && log.termAt(index) == entry.term(),
            () -> leader.name() + " leads without " + entry);
      }
    });
  }

  /** Checks State Machine Safety: all members apply the same entry at an index. */
  void checkApplied(SimulatedMember member, LogEntry entry) {
    requireSame(member, "applies", entry);
  }

  /** Checks the properties that must hold after every step. */
  void checkAll(List<SimulatedMember> members) {
    for (SimulatedMember member : members) {
      InMemoryEntryLog log = member.log();
      LogPosition persisted = member.persisted();
      long commitIndex = member.raft().commitIndex();
      long from = Math.max(log.base().index(), persisted.index()) + 1;
      for (long i = from; i <= commitIndex; i++) {
        requireSame(member, "commits", log.at(i));
      }
      LogEntry known = committed.get(persisted.index());
      require(
          known == null || known.term() == persisted.term(),
          () ->
              member.name()
                  + " has a state as of "
                  + persisted
                  + ", but "
                  + known
                  + " was committed");
      require(
          commitIndex <= log.lastIndex(),
          () -> member.name() + " commits entries that it does not have");
      require(
          log.lastPosition().term() <= member.vote().term(),
          () -> member.name() + " has an entry of a later term than " + member.vote());
    }
    // Checks that each committed entry is durable on a majority, but only in simulations with a
    // fixed membership. During a membership change, the leader may already use a new member list
    // that no other member has received. The members then disagree about which sets are a majority.
    // Simulations with membership changes therefore rely on checkNewLeader, which detects a lost
    // entry when a new leader lacks it (Leader Completeness).
    if (members.stream().allMatch(member -> member.log().recordedMembers() == null)) {
      for (long i = persistedByMajority(members) + 1; i <= lastCommitted; i++) {
        LogEntry entry = committed.get(i);
        if (entry != null) {
          requireDurableOnMajority(members, entry);
        }
      }
    }
  }

  private void requireSame(SimulatedMember member, String action, LogEntry entry) {
    LogEntry known = committed.putIfAbsent(entry.index(), entry);
    committedInTerm.putIfAbsent(entry.index(), member.raft().term());
    lastCommitted = Math.max(lastCommitted, entry.index());
    require(
        known == null || Arrays.equals(known.encoded(), entry.encoded()),
        () -> member.name() + " " + action + " " + entry + ", but " + known + " was committed");
  }

  /**
   * Returns the highest index up to which a majority of the members have applied all entries and
   * made their state machines durable.
   */
  private static long persistedByMajority(List<SimulatedMember> members) {
    long[] persisted =
        members.stream().mapToLong(member -> member.persisted().index()).sorted().toArray();
    return persisted[(persisted.length - 1) / 2];
  }

  /**
   * Checks that a committed entry is durable on a majority, so that it survives a crash of all
   * members.
   */
  private void requireDurableOnMajority(List<SimulatedMember> members, LogEntry entry) {
    int count = 0;
    for (SimulatedMember member : members) {
      if (member.hasDurably(entry.index(), entry.term())) {
        count++;
      }
    }
    int found = count;
    require(
        2 * count > members.size(), () -> entry + " is committed, but durable only on " + found);
  }

  /**
   * Throws an {@link AssertionError} if the condition is false. The message is a supplier, because
   * most checks succeed and need no text.
   */
  void require(boolean condition, Supplier<String> message) {
    if (!condition) {
      throw new AssertionError(message.get() + ", at time " + clock.getAsLong());
    }
  }
}
