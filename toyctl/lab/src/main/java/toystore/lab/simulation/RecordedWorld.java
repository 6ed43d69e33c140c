package toystore.lab.simulation;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The step-by-step recording of one run (a "world") of a {@link RaftSimulation}.
 *
 * @param seed the random seed, which determines the whole run
 * @param members the names of the members
 */
public record RecordedWorld(long seed, List<String> members, List<Step> steps) {
  public RecordedWorld {
    members = List.copyOf(members);
    steps = List.copyOf(steps);
  }

  /** Returns the number of steps in which this event happened. */
  public long count(Event event) {
    return steps.stream().filter(step -> step.events().contains(event)).count();
  }

  /** Returns the number of entries that were committed. */
  public long committedCount() {
    return 1
        + steps.stream()
            .flatMap(step -> step.changed().stream())
            .mapToLong(MemberState::commitIndex)
            .max()
            .orElse(-1);
  }

  /**
   * The kinds of important events. The page that replays a recording lets the user jump to the next
   * event of each kind.
   */
  public enum Event {
    /** A member starts an election or becomes the leader. */
    ELECTION,
    CRASH,

    /** An entry is committed, so that it can never be lost. */
    COMMIT
  }

  /**
   * One step of the simulation, with the changes that it caused.
   *
   * @param text what happened, in one sentence
   * @param time the simulated time; ten units are the shortest election timeout
   * @param member the member that acted, or null if the step belongs to no member
   * @param changed the new state of each member whose state has changed
   * @param sent the messages that were sent
   * @param gone the {@link SentMessage#number} of each message that arrived or was lost in this
   *     step
   * @param cutOff the members that cannot exchange messages with the remaining members; empty if
   *     there is no partition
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
   * @param syncedIndex index of the last entry of the Raft log that is durable
   * @param appliedIndex index of the last entry that the state machine has applied
   * @param savedIndex index of the last entry whose effect is durable in the state machine
   * @param confirming whether the member has handled an AppendEntries request, and must still sync
   *     its Raft log and send the response
   * @param firstIndex index of the first entry in {@code log}; the member has deleted all earlier
   *     entries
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
   * An entry of a Raft log.
   *
   * @param command the number of the command, or null for the empty entry with which a leader
   *     begins its term
   */
  public record Entry(long term, @Nullable Long command) {}
}
