package toystore.db.raft.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import toystore.db.log.LogPosition;
import toystore.tests.support.simulation.Simulation;

/**
 * What all members have applied, and what callers were told. Throws an {@link AssertionError} if
 * this is not the history of one linearizable log.
 */
final class History {
  /** The id of an entry without a command. */
  static final long NO_COMMAND = -1;

  private record Entry(long term, long command) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<Long, Long> indexes = new HashMap<>();
  private final Set<Long> rejected = new HashSet<>();
  private final Map<Long, String> leaders = new HashMap<>();
  private long acknowledged;

  /** The index of the last entry that some member has applied, or -1. */
  long lastIndex() {
    return entries.size() - 1L;
  }

  long acknowledged() {
    return acknowledged;
  }

  void applied(String member, LogPosition position, long command) {
    Entry entry = new Entry(position.term(), command);
    int index = (int) position.index();
    if (index < entries.size()) {
      require(
          entries.get(index).equals(entry),
          member + " applies " + entry + " at " + index + ", but it was " + entries.get(index));
      return;
    }
    require(index == entries.size(), member + " applies entry " + index + " too early");
    entries.add(entry);
    if (command != NO_COMMAND) {
      require(!rejected.contains(command), "a rejected command was applied: " + command);
      Long earlier = indexes.put(command, position.index());
      require(earlier == null, "command " + command + " is at " + earlier + " and " + index);
    }
  }

  /**
   * A submission was acknowledged.
   *
   * @param lastBefore the result of {@link #lastIndex} when the submission began
   */
  void acknowledged(long command, long index, long lastBefore) {
    acknowledged++;
    Simulation.current().trace("acknowledged", command);
    Long applied = indexes.get(command);
    require(
        applied != null && applied == index,
        "command " + command + " was acknowledged at " + index + ", but is at " + applied);
    require(index > lastBefore, "command " + command + " is before an earlier one");
  }

  /** The log has told a caller that this command is not in the log, and never will be. */
  void rejected(long command) {
    rejected.add(command);
    require(!indexes.containsKey(command), "command " + command + " was applied, then rejected");
  }

  /**
   * A barrier has completed.
   *
   * @param lastBefore the result of {@link #lastIndex} when the barrier began
   */
  void barrierPassed(String member, long appliedIndex, long lastBefore) {
    Simulation.current().trace("barrier", appliedIndex);
    require(
        appliedIndex >= lastBefore,
        "a read on " + member + " sees " + appliedIndex + ", but " + lastBefore + " was committed");
  }

  void leads(String member, long term) {
    String other = leaders.putIfAbsent(term, member);
    require(other == null || other.equals(member), "two leaders in term " + term);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new AssertionError(message);
    }
  }
}
