package toystore.lab.simulation;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.ElectionTimeout;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.log.InMemoryEntryLog;
import toystore.lab.simulation.LocalState.Field;

/** Runs {@link Raft} in one member of an {@link ExhaustiveSearch}, from its last restart on. */
final class LocalRun {
  private static final List<Member> GROUP =
      List.of(member("self", 1), member("next", 2), member("previous", 3));
  private static final ElectionTimeout TIMEOUT = new ElectionTimeout(10, () -> 10);

  private final RaftSimulation.Mistake mistake;
  private final InMemoryEntryLog log = new InMemoryEntryLog();
  private final Raft raft;
  private PersistentState vote;
  private @Nullable AppendEntries request;
  private @Nullable AppendEntriesResponse response;

  /**
   * Starts a process.
   *
   * @param durable the encoded state after the start
   */
  LocalRun(long durable, RaftSimulation.Mistake mistake) {
    this.mistake = mistake;
    int entries = Field.LOG.of(durable);
    log.append(LocalState.entries(entries, 0, LocalState.length(entries)));
    log.report(log.sync());
    int votedFor = Field.VOTE.of(durable);
    this.vote =
        new PersistentState(
            Field.TERM.of(durable), votedFor == 0 ? null : GROUP.get(votedFor - 1).name());
    long committed = Field.COMMIT.of(durable) - 1L;
    this.raft = new Raft(GROUP.getFirst(), GROUP, log, vote, v -> vote = v, TIMEOUT, committed, 0);
  }

  private static Member member(String name, int id) {
    return new Member(name, id, "nowhere", id);
  }

  /**
   * Handles an event.
   *
   * @return for {@code VOTE}, one if the member votes for the candidate; for {@code APPEND} and
   *     {@code CONFIRM}, the number of acknowledged entries plus one, or zero
   */
  int handle(LocalEvent event) {
    switch (event.kind()) {
      case ELECT -> {
        if (event.term() > raft.term()) {
          raft.observeTerm(event.term(), 0);
        } else if (raft.role() == Raft.Role.LEADER) {
          raft.stepDown(0, 0);
        }
        var _ = raft.startElection(0);
      }
      case LEAD -> raft.becomeLeader(raft.term(), 0);
      case VOTE -> {
        LogPosition last = new LogPosition(event.lastTerm(), event.end() - 1L);
        RequestVote ballot = new RequestVote(name(event.other()), event.term(), last, false);
        return raft.handleRequestVote(ballot, 0).voteGranted() ? 1 : 0;
      }
      case APPEND -> {
        return append(event);
      }
      case CONFIRM -> {
        return confirm();
      }
      case PROPOSE -> {
        var _ = raft.propose(new byte[0]);
      }
      case SYNC -> {
        boolean mistaken = mistake == RaftSimulation.Mistake.COUNTS_OWN_LOG_BEFORE_SYNC;
        raft.logSynced(log.report(mistaken ? log.lastIndex() : log.sync()));
      }
      case MATCH -> {
        AppendEntriesResponse success =
            new AppendEntriesResponse(raft.term(), true, event.end() - 1L);
        var _ = raft.handleAppendEntriesResponse(name(event.other()), success, 0);
      }
    }
    return 0;
  }

  /**
   * Makes this member forget the leader of its term if this is not the sender of the request. The
   * encoding of a state omits the leader, because a group has only one leader in a term, or the
   * search fails. So the events that led to this state may come from a group with another leader.
   */
  private void forgetOtherLeader(LocalEvent request) {
    if (raft.role() == Raft.Role.FOLLOWER
        && request.term() == raft.term()
        && !name(request.other()).equals(raft.leader())) {
      raft.stepDown(0, 0);
    }
  }

  private static String name(int member) {
    return GROUP.get(member).name();
  }

  private int append(LocalEvent event) {
    forgetOtherLeader(event);
    int prev = event.start() - 1;
    AppendEntries append =
        new AppendEntries(
            name(event.other()),
            event.term(),
            new LogPosition(LocalState.termAt(event.log(), prev), prev),
            event.commit() - 1L,
            LocalState.entries(event.log(), event.start(), event.end()));
    request = append;
    response = raft.handleAppendEntries(append, 0);
    // Without entries to sync, the member responds at once.
    return !response.success() || log.synced() == log.lastIndex() ? confirm() : 0;
  }

  private int confirm() {
    AppendEntries confirmed = Objects.requireNonNull(request);
    AppendEntriesResponse prepared = Objects.requireNonNull(response);
    request = null;
    response = null;
    boolean mistaken = mistake == RaftSimulation.Mistake.ACKNOWLEDGES_BEFORE_SYNC;
    long durable = mistaken ? log.lastIndex() : log.sync();
    log.report(Math.max(log.reported(), durable));
    AppendEntriesResponse sent = raft.confirmDurable(confirmed, prepared, durable);
    return sent.success() ? (int) sent.matchIndex() + 2 : 0;
  }

  /** Encodes the state of this member. */
  long state() {
    long state =
        Field.TERM.encode(raft.term())
            | Field.VOTE.encode(vote())
            | Field.ROLE.encode(LocalState.role(raft.role()))
            | Field.LOG.encode(LocalState.encodeLog(log))
            | Field.SYNCED.encode(log.synced() + 1)
            | Field.REPORTED.encode(log.reported() + 1)
            | Field.COMMIT.encode(raft.commitIndex() + 1);
    if (raft.role() == Raft.Role.LEADER) {
      state |= Field.MATCH_OF_NEXT.encode(match(1)) | Field.MATCH_OF_PREVIOUS.encode(match(2));
    }
    if (request != null && response != null) {
      state |= Field.REQUEST_TERM.encode(request.term());
      // The member acknowledges and commits nothing if it has left the term of the request.
      if (request.term() == raft.term()) {
        long match = response.matchIndex();
        state |=
            Field.REQUEST_MATCH.encode(match + 1)
                | Field.REQUEST_COMMIT.encode(
                    aboveCommitIndex(Math.min(request.leaderCommit(), match)));
      }
    }
    return state;
  }

  private long match(int follower) {
    return aboveCommitIndex(raft.followerProgress().matchIndex(name(follower)));
  }

  /**
   * Encodes an index up to which this member may commit entries. All indexes that commit nothing
   * are the same.
   */
  private long aboveCommitIndex(long index) {
    return index > raft.commitIndex() ? index + 1 : 0;
  }

  private int vote() {
    if (vote.term() != raft.term()) {
      throw new AssertionError("the member is in term " + raft.term() + ", but stored " + vote);
    }
    for (int i = 0; i < GROUP.size(); i++) {
      if (name(i).equals(vote.votedFor())) {
        return i + 1;
      }
    }
    return 0;
  }
}
