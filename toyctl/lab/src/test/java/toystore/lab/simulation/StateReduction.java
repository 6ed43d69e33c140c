package toystore.lab.simulation;

import java.util.Arrays;
import toystore.lab.simulation.LocalEvent.Kind;
import toystore.lab.simulation.LocalState.Field;

/**
 * Replaces a state of an {@link ExhaustiveSearch} by a simpler one from which the members can reach
 * at least the same logs and commit indexes. So the search visits fewer states:
 *
 * <ul>
 *   <li>A vote or a request decides nothing if its receiver can no longer use it. Without it, the
 *       members can do the same things, and sometimes more.
 *   <li>A member that has changed its log for a request usually syncs it at once. If it does not,
 *       this matters only if it later loses entries in a crash. Then the crash can follow at once
 *       too, unless the member has started an election with these entries before. It may have voted
 *       in between.
 *   <li>After the last crash, no entry can be lost before it is synced. So each member syncs at
 *       once, and acknowledges at once. The acknowledgement may still arrive late or never.
 * </ul>
 *
 * <p>{@code ExhaustiveSearchTest} compares the logs and the commit indexes with those of a search
 * that omits no state. After the last crash, the search no longer checks that entries are durable
 * before they are committed. It checks this before the last crash.
 */
final class StateReduction {
  private final LocalStates states;

  StateReduction(LocalStates states) {
    this.states = states;
  }

  /** Whether these members and a candidate are a majority. */
  static boolean isMajority(int votes) {
    return 2 * (1 + Integer.bitCount(votes)) > GroupState.MEMBERS;
  }

  /** Removes the messages that no member can receive or would accept. */
  static void removeUnreadable(GroupState group, LocalStates states) {
    for (int term = 1; term <= GroupState.MAX_TERM; term++) {
      GroupState.Term messages = group.term(term);
      for (int member = 0; member < GroupState.MEMBERS; member++) {
        long state = states.state(group.local[member]);
        boolean inTerm = Field.TERM.of(state) == term;
        boolean accepted = false;
        for (int other = 0; other < GroupState.MEMBERS; other++) {
          accepted |= other != member && Field.TERM.of(states.state(group.local[other])) <= term;
        }
        if (!inTerm || Field.ROLE.of(state) != LocalState.CANDIDATE) {
          messages.votes[member] = 0;
        }
        if (!accepted) {
          messages.candidates[member] = 0;
        }
        if (messages.leader == member + 1
            && !(inTerm && Field.ROLE.of(state) == LocalState.LEADER)) {
          Arrays.fill(messages.matches, 0);
          if (!accepted) {
            messages.clearLeader();
          }
        }
      }
    }
  }

  /**
   * Simplifies a state.
   *
   * @param noMoreCrashes whether the search lets no member crash after this state
   */
  void reduce(GroupState group, boolean noMoreCrashes) {
    for (int term = 1; term <= GroupState.MAX_TERM; term++) {
      for (int member = 0; member < GroupState.MEMBERS; member++) {
        reduceElection(group, term, member);
      }
    }
    if (noMoreCrashes) {
      for (int member = 0; member < GroupState.MEMBERS; member++) {
        endHopelessCandidacy(group, member);
      }
      for (int member = 0; member < GroupState.MEMBERS; member++) {
        forgetUselessVote(group, member);
      }
    }
    for (int term = 1; term <= GroupState.MAX_TERM; term++) {
      if (group.term(term).leader > 0) {
        reduceReplication(group, term, group.term(term).leader - 1, noMoreCrashes);
      }
    }
  }

  private boolean has(GroupState group, int member, int role, int term) {
    long state = states.state(group.local[member]);
    return Field.TERM.of(state) == term && Field.ROLE.of(state) == role;
  }

  /**
   * Removes votes and requests for votes that decide nothing. A vote for a member that is no longer
   * a candidate, or already has a majority, only prevents the voter from doing something else.
   */
  private void reduceElection(GroupState group, int term, int member) {
    GroupState.Term messages = group.term(term);
    if (!has(group, member, LocalState.CANDIDATE, term)) {
      messages.votes[member] = 0;
      messages.candidates[member] = 0;
    } else if (isMajority(messages.votes[member])) {
      messages.votes[member] = ((1 << GroupState.MEMBERS) - 1) & ~(1 << member);
      messages.candidates[member] = 0;
    }
  }

  /** Makes a candidate a follower if nobody can vote for it any more. */
  private void endHopelessCandidacy(GroupState group, int member) {
    long state = states.state(group.local[member]);
    int term = Field.TERM.of(state);
    if (Field.ROLE.of(state) == LocalState.CANDIDATE && group.term(term).votes[member] == 0) {
      for (int other = 0; other < GroupState.MEMBERS; other++) {
        long voter = states.state(group.local[other]);
        if (Field.TERM.of(voter) < term
            || (Field.TERM.of(voter) == term && Field.VOTE.of(voter) == 0)) {
          return;
        }
      }
      group.term(term).candidates[member] = 0;
      group.local[member] = follower(state);
    }
  }

  /** Replaces the vote of a follower if no other member can ask for it any more. */
  private void forgetUselessVote(GroupState group, int member) {
    long state = states.state(group.local[member]);
    int term = Field.TERM.of(state);
    if (Field.ROLE.of(state) != LocalState.FOLLOWER) {
      return;
    }
    for (int other = 0; other < GroupState.MEMBERS; other++) {
      if (other != member
          && (Field.TERM.of(states.state(group.local[other])) < term
              || (has(group, other, LocalState.CANDIDATE, term)
                  && group.term(term).votes[other] == 0))) {
        return;
      }
    }
    group.local[member] = follower(Field.VOTE.replace(state, 1));
  }

  /** A follower that has synced its log is in the same state as after a restart. */
  private int follower(long state) {
    int entries = LocalState.length(Field.LOG.of(state));
    return states.started(
        LocalState.restarted(state, entries, Field.COMMIT.of(state), /* forgetsVote= */ false));
  }

  /** Removes acknowledgements that commit nothing, and requests that change no member. */
  private void reduceReplication(GroupState group, int term, int leader, boolean noMoreCrashes) {
    GroupState.Term messages = group.term(term);
    if (has(group, leader, LocalState.LEADER, term)) {
      int committed = Field.COMMIT.of(states.state(group.local[leader]));
      for (int i = 0; i < GroupState.MEMBERS; i++) {
        if (messages.matches[i] <= committed) {
          messages.matches[i] = 0;
        }
      }
      return;
    }
    Arrays.fill(messages.matches, 0);
    for (int i = 1; i < GroupState.MEMBERS; i++) {
      int member = (leader + i) % GroupState.MEMBERS;
      if (Field.TERM.of(states.state(group.local[member])) <= term
          && (!noMoreCrashes || changes(group, term, leader, member))) {
        return;
      }
    }
    messages.clearLeader();
  }

  /** Whether a request of a former leader would change this member. */
  private boolean changes(GroupState group, int term, int leader, int member) {
    return states.results(group.local[member], request(group, term, leader, member)).length > 0;
  }

  /** The code of all requests that the leader of this term has sent to a member. */
  static int request(GroupState group, int term, int leader, int member) {
    int name = (leader - member + GroupState.MEMBERS) % GroupState.MEMBERS;
    GroupState.Term messages = group.term(term);
    return LocalEvent.code(Kind.APPEND, term, name, 0, messages.log, 0, messages.commit);
  }
}
