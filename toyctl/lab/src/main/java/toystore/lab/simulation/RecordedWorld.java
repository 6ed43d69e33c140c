package toystore.lab.simulation;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What happened in one simulation, step by step.
 *
 * @param seed the seed, which decides everything that happened
 * @param members the names of the members
 */
public record RecordedWorld(long seed, List<String> members, List<Step> steps) {
  public RecordedWorld {
    members = List.copyOf(members);
    steps = List.copyOf(steps);
  }

  /** The number of steps with this event. */
  public long count(Event event) {
    return steps.stream().filter(step -> step.events().contains(event)).count();
  }

  /** The number of entries that were committed. */
  public long committedCount() {
    return 1
        + steps.stream()
            .flatMap(step -> step.changed().stream())
            .mapToLong(MemberState::commitIndex)
            .max()
            .orElse(-1);
  }

  /** Events that a reader searches for. */
  public enum Event {
    /** A member starts an election or becomes the leader. */
    ELECTION,
    CRASH,

    /** An entry is committed, so that it can never be lost. */
    COMMIT
  }

  /**
   * One step, and what it has changed.
   *
   * @param text what happened, in one sentence
   * @param time the simulated time, in units of a tenth of the shortest election timeout
   * @param member the member that acted, or null
   * @param changed the members whose state has changed, with their new state
   * @param sent the messages that were sent
   * @param gone the numbers of the messages that have arrived or were lost
   * @param cutOff the members that cannot exchange messages with the others; empty if there is no
   *     partition
   */
  public record Step(
      String text,
      long time,
      @Nullable String member,
      Set<Event> events,
      List<MemberState> changed,
      List<SentMessage> sent,
      List<Long> gone,
      List<String> cutOff) {}

  /** A message that is on its way. */
  public record SentMessage(long number, String from, String to, String text) {}

  /**
   * The state of a member.
   *
   * @param role follower, candidate or leader
   * @param syncedIndex index of the last log entry that is durable
   * @param appliedIndex index of the last entry that the state machine has applied
   * @param savedIndex index of the last entry whose effect is durable in the state machine
   * @param confirming whether the member syncs its log for a request that it has not answered yet
   * @param firstIndex index of the first entry in {@code log}; the member has deleted earlier ones
   */
  public record MemberState(
      String name,
      String role,
      long term,
      @Nullable String votedFor,
      @Nullable String leader,
      long commitIndex,
      long syncedIndex,
      long appliedIndex,
      long savedIndex,
      boolean confirming,
      long firstIndex,
      List<Entry> log) {
    long lastIndex() {
      return firstIndex + log.size() - 1;
    }

    Entry entry(long index) {
      return log.get((int) (index - firstIndex));
    }
  }

  /**
   * An entry of a log.
   *
   * @param command the number of the command, or null for the entry with which a leader begins its
   *     term
   */
  public record Entry(long term, @Nullable Long command) {}
}
