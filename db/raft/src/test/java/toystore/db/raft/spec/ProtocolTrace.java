package toystore.db.raft.spec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.EntryLog;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.Raft;

/**
 * The successive states of the members of a group, as a value for the module {@code RaftTrace} of
 * the specification. The specification numbers entries from 1, and a log in the specification
 * contains all entries.
 */
public final class ProtocolTrace {
  /**
   * What a test can observe of a member between two decisions.
   *
   * @param persistent the durable term and vote
   * @param synced index of the last entry that the member takes for durable
   * @param unconfirmed the request whose entries the member has accepted but not yet synced, or
   *     null
   */
  public record ObservedState(
      PersistentState persistent,
      EntryLog log,
      long synced,
      Raft.Role role,
      long commitIndex,
      @Nullable AppendEntries unconfirmed) {}

  private static final String INITIAL =
      "[term |-> 0, vote |-> Nobody, log |-> <<>>, synced |-> 0, role |-> \"follower\","
          + " commit |-> 0, unconfirmed |-> Nobody]";

  private final List<String> steps = new ArrayList<>();
  private final Map<String, String> states = new HashMap<>();

  /** The term of each committed entry, because a member deletes old entries. */
  private final Map<Long, Long> committedTerms = new HashMap<>();

  /** Adds the state of a member, if it has changed since the last call for this member. */
  public void observe(String member, ObservedState observed) {
    String state = state(observed);
    String previous = states.put(member, state);
    if (!state.equals(previous == null ? INITIAL : previous)) {
      steps.add("[member |-> " + name(member) + ", state |-> " + state + "]");
    }
  }

  /** The number of observed changes. */
  public int size() {
    return steps.size();
  }

  private String state(ObservedState state) {
    return "[term |-> "
        + state.persistent().term()
        + ", vote |-> "
        + name(state.persistent().votedFor())
        + ", log |-> <<"
        + log(state)
        + ">>, synced |-> "
        + (state.synced() + 1)
        + ", role |-> \""
        + state.role().name().toLowerCase(Locale.ROOT)
        + "\", commit |-> "
        + (state.commitIndex() + 1)
        + ", unconfirmed |-> "
        + request(state.unconfirmed())
        + "]";
  }

  private String log(ObservedState state) {
    LogPosition base = state.log().base();
    List<Long> terms = new ArrayList<>();
    for (long index = 0; index <= state.log().lastIndex(); index++) {
      long term =
          index > base.index() ? state.log().termAt(index) : committedTerms.getOrDefault(index, 0L);
      terms.add(term);
      if (index <= state.commitIndex()) {
        committedTerms.put(index, term);
      }
    }
    return terms.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private static String request(@Nullable AppendEntries request) {
    return request == null
        ? "Nobody"
        : "[term |-> "
            + request.term()
            + ", last |-> "
            + (request.prevLog().index() + request.entries().size() + 1)
            + ", commit |-> "
            + (request.leaderCommit() + 1)
            + "]";
  }

  private static String name(@Nullable String member) {
    return member == null ? "Nobody" : member.replace("member-", "m");
  }

  @Override
  public String toString() {
    return "<<" + String.join(",\n", steps) + ">>";
  }
}
