package toystore.lab.simulation;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import toystore.db.raft.core.Raft;
import toystore.lab.simulation.LocalEvent.Kind;
import toystore.lab.simulation.LocalState.Field;

/**
 * Visits every state that three members can reach within some bounds, and checks the safety
 * properties of Raft in each of them. The members run the production class {@link Raft}.
 *
 * <p>States that differ only in the names of the members count as one ({@code GroupState.encode}).
 * The names may be swapped because {@code Raft} compares ids only to answer a pre-vote. The search
 * has no pre-votes, and lets any member start an election at any time instead.
 */
final class ExhaustiveSearch {
  /** The numbers of terms, of entries in a log and of crashes up to which the search goes. */
  record Bounds(int terms, int entries, int crashes) {}

  private final Bounds bounds;
  private final RaftSimulation.Mistake mistake;
  private final boolean reduces;
  private final LocalStates states;
  private final GroupChecker checker;
  private final StateReduction reduction;
  private final FingerprintSet visited = new FingerprintSet();

  private final Set<Long> logs = new HashSet<>();

  /** The state from which the search continues. */
  private GroupState group;

  private final GroupState next;
  private final GroupState unsynced;
  private final GroupState voted;
  private final long[] words = new long[GroupState.WORDS];

  /** The states that the current depth has found, and which the next depth continues. */
  private long[] found = new long[1 << 16];

  private int foundWords;
  private int depth;

  ExhaustiveSearch(Bounds bounds, RaftSimulation.Mistake mistake) {
    this(bounds, mistake, true);
  }

  /**
   * Creates a search.
   *
   * @param reduces whether the search omits states as described in {@link StateReduction}
   */
  ExhaustiveSearch(Bounds bounds, RaftSimulation.Mistake mistake, boolean reduces) {
    this.bounds = bounds;
    this.reduces = reduces;
    this.mistake = mistake;
    this.states = new LocalStates(mistake);
    this.checker = new GroupChecker(states);
    this.reduction = new StateReduction(states);
    this.group = new GroupState(states);
    this.next = new GroupState(states);
    this.unsynced = new GroupState(states);
    this.voted = new GroupState(states);
  }

  long stateCount() {
    return visited.size();
  }

  /** The largest number of events that are necessary to reach a state. */
  int depth() {
    return depth;
  }

  /** For each visited state, a number that describes the members' logs and commit indexes. */
  Set<Long> logs() {
    return logs;
  }

  LocalStates members() {
    return states;
  }

  /**
   * Runs the search.
   *
   * @param afterDepth called when all states that need the same number of events were visited
   */
  void run(Runnable afterDepth) {
    Arrays.fill(next.local, states.started(0));
    visit();
    while (foundWords > 0) {
      long[] current = Arrays.copyOf(found, foundWords);
      foundWords = 0;
      for (int i = 0; i < current.length; i += GroupState.WORDS) {
        group.decode(current, i);
        for (int member = 0; member < GroupState.MEMBERS; member++) {
          continueWith(member);
        }
      }
      if (foundWords > 0) {
        depth++;
      }
      afterDepth.run();
    }
  }

  /** Checks the state in {@link #next}, unless the search has already visited it. */
  private void visit() {
    boolean noMoreCrashes = next.crashes == bounds.crashes();
    if (reduces && noMoreCrashes) {
      syncAll();
    }
    checker.addCommitted(next);
    StateReduction.removeUnreadable(next, states);
    if (reduces) {
      reduction.reduce(next, noMoreCrashes);
    }
    next.encode(words);
    if (visited.add(words)) {
      logs.add(next.describeLogs());
      checker.check(next);
      if (foundWords + words.length > found.length) {
        found = Arrays.copyOf(found, 2 * found.length);
      }
      System.arraycopy(words, 0, found, foundWords, words.length);
      foundWords += words.length;
    }
  }

  /**
   * Makes each member sync its log and acknowledge the request that it handles. See {@link
   * StateReduction}.
   */
  private void syncAll() {
    for (int member = 0; member < GroupState.MEMBERS; member++) {
      int request = Field.REQUEST_TERM.of(states.state(next.local[member]));
      if (request > 0) {
        apply(member, Kind.CONFIRM, request);
      }
      long state = states.state(next.local[member]);
      if (Field.REPORTED.of(state) < LocalState.length(Field.LOG.of(state))) {
        apply(member, Kind.SYNC, 0);
      }
    }
  }

  /** Changes {@link #next} by an event that has only one result. */
  private void apply(int member, Kind kind, int term) {
    int code = LocalEvent.code(kind, 0, 0, 0, 0, 0, 0);
    for (long result : states.results(next.local[member], code)) {
      apply(member, kind, term, 0, result);
    }
  }

  private void apply(int member, Kind kind, int term, int other, long result) {
    next.local[member] = LocalStates.next(result);
    int response = LocalStates.response(result);
    switch (kind) {
      case VOTE -> next.term(term).votes[other] |= response << member;
      case APPEND, CONFIRM -> {
        int[] matches = next.term(term).matches;
        matches[member] = Math.max(matches[member], response - 1);
      }
      default -> {}
    }
    describeMessages(member, kind);
  }

  private void continueWith(int member) {
    long state = states.state(group.local[member]);
    int term = Field.TERM.of(state);
    int role = Field.ROLE.of(state);
    int entries = LocalState.length(Field.LOG.of(state));
    startElection(member, term);
    if (role == LocalState.CANDIDATE
        && entries < bounds.entries()
        && StateReduction.isMajority(group.term(term).votes[member])) {
      handle(member, Kind.LEAD, 0);
    }
    if (role == LocalState.LEADER) {
      if (entries < bounds.entries()) {
        handle(member, Kind.PROPOSE, 0);
      }
      if (Field.REPORTED.of(state) < entries) {
        handle(member, Kind.SYNC, 0);
      }
      receiveMatches(member, term, state);
    }
    if (Field.REQUEST_TERM.of(state) > 0) {
      handle(member, Kind.CONFIRM, Field.REQUEST_TERM.of(state));
    }
    for (int other = Math.max(1, term); other <= GroupState.MAX_TERM; other++) {
      receive(member, other, state);
    }
    if (group.crashes < bounds.crashes()) {
      crash(member, state);
    }
  }

  private void startElection(int member, int term) {
    int latest = 0;
    for (int id : group.local) {
      latest = Math.max(latest, Field.TERM.of(states.state(id)));
    }
    for (int known = term; known <= latest && known < bounds.terms(); known++) {
      handle(member, LocalEvent.code(Kind.ELECT, known, 0, 0, 0, 0, 0), Kind.ELECT, 0, 0);
    }
  }

  private void handle(int member, Kind kind, int term) {
    handle(member, LocalEvent.code(kind, 0, 0, 0, 0, 0, 0), kind, term, 0);
  }

  private void receiveMatches(int leader, int term, long state) {
    for (int i = 1; i < GroupState.MEMBERS; i++) {
      int known = (i == 1 ? Field.MATCH_OF_NEXT : Field.MATCH_OF_PREVIOUS).of(state);
      int acknowledged = group.term(term).matches[(leader + i) % GroupState.MEMBERS];
      for (int match = known + 1; match <= acknowledged; match++) {
        handle(leader, LocalEvent.code(Kind.MATCH, 0, i, 0, 0, match, 0), Kind.MATCH, term, 0);
      }
    }
  }

  /** Delivers the messages of a term. */
  private void receive(int member, int term, long state) {
    GroupState.Term messages = group.term(term);
    for (int i = 1; i < GroupState.MEMBERS; i++) {
      int candidate = (member + i) % GroupState.MEMBERS;
      int last = messages.candidates[candidate] - 1;
      if (last >= 0) {
        int code = LocalEvent.code(Kind.VOTE, term, i, last / 4, 0, last % 4, 0);
        handle(member, code, Kind.VOTE, term, candidate);
      }
    }
    int leader = messages.leader - 1;
    // A member handles one request after the other.
    if (leader >= 0 && leader != member && Field.REQUEST_TERM.of(state) == 0) {
      int code = StateReduction.request(group, term, leader, member);
      handle(member, code, Kind.APPEND, term, leader);
    }
  }

  private void handle(int member, int code, Kind kind, int term, int other) {
    for (long result : states.results(group.local[member], code)) {
      if (isDelayed(member, kind, result)) {
        continue;
      }
      next.copyFrom(group);
      apply(member, kind, term, other, result);
      if (kind == Kind.APPEND && reduces && group.crashes < bounds.crashes()) {
        continueRequest(member);
      } else {
        visit();
      }
    }
  }

  /**
   * Continues the state in {@link #next}, in which a member has just handled a request. If the
   * request has changed its log, the search does not visit this state, but only those that can
   * follow in this member. See {@link StateReduction}.
   */
  private void continueRequest(int member) {
    long state = states.state(next.local[member]);
    int request = Field.REQUEST_TERM.of(state);
    if (request == 0) {
      visit();
      return;
    }
    GroupState before = group;
    unsynced.copyFrom(next);
    group = unsynced;
    handle(member, Kind.CONFIRM, request);
    crash(member, state);
    startElection(member, Field.TERM.of(state));
    for (int term = Field.TERM.of(state) + 1; term < bounds.terms(); term++) {
      startElectionAfterVote(member, term);
    }
    group = before;
  }

  /** Lets a member vote, and then start an election in a later term. */
  private void startElectionAfterVote(int member, int term) {
    for (int i = 1; i < GroupState.MEMBERS; i++) {
      int candidate = (member + i) % GroupState.MEMBERS;
      int last = unsynced.term(term).candidates[candidate] - 1;
      if (last >= 0) {
        int code = LocalEvent.code(Kind.VOTE, term, i, last / 4, 0, last % 4, 0);
        for (long result : states.results(unsynced.local[member], code)) {
          if (LocalStates.response(result) == 1) {
            next.copyFrom(unsynced);
            apply(member, Kind.VOTE, term, candidate, result);
            voted.copyFrom(next);
            group = voted;
            startElection(member, term);
            group = unsynced;
          }
        }
      }
    }
  }

  /**
   * Whether the search need not continue with this result, because the same events in another order
   * lead to the same states. A refused vote only tells the member a higher term, and the next
   * request or election of that term does the same. A leader that learns of acknowledged entries
   * and commits nothing can also learn it later, after it has synced its own log.
   */
  private boolean isDelayed(int member, Kind kind, long result) {
    return switch (kind) {
      case VOTE -> LocalStates.response(result) == 0;
      case MATCH ->
          Field.COMMIT.of(states.state(LocalStates.next(result)))
              == Field.COMMIT.of(states.state(group.local[member]));
      default -> false;
    };
  }

  /** Updates what the network contains after an event in a member. */
  private void describeMessages(int member, Kind kind) {
    long state = states.state(next.local[member]);
    int log = Field.LOG.of(state);
    int term = Field.TERM.of(state);
    if (kind == Kind.ELECT) {
      int entries = LocalState.length(log);
      next.term(term).candidates[member] = 1 + 4 * LocalState.termAt(log, entries - 1) + entries;
    }
    if (Field.ROLE.of(state) == LocalState.LEADER) {
      GroupState.Term messages = next.term(term);
      checker.require(
          messages.leader == 0 || messages.leader == member + 1, "two leaders in a term", next);
      messages.leader = member + 1;
      messages.log = log;
      messages.commit = Field.COMMIT.of(state);
    }
  }

  /** Ends the process of a member, which may lose any number of entries that are not synced. */
  private void crash(int member, long state) {
    int synced = Field.SYNCED.of(state);
    int entries = LocalState.length(Field.LOG.of(state));
    int applied = Math.min(synced, Field.COMMIT.of(state));
    boolean forgetsVote = mistake == RaftSimulation.Mistake.FORGETS_VOTES;
    for (int kept = synced; kept <= entries; kept++) {
      for (int durable = 0; durable <= applied; durable++) {
        long restarted = LocalState.restarted(state, kept, durable, forgetsVote);
        if (restarted != state) {
          next.copyFrom(group);
          next.crashes++;
          next.local[member] = states.started(restarted);
          visit();
        }
      }
    }
  }
}
