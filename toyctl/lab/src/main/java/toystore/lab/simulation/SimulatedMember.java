package toystore.lab.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.ElectionTimeout;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.MemberList;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.ReadRounds;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.log.InMemoryEntryLog;

/**
 * A member that runs {@link Raft} in a simulation, with its Raft log, its vote and its state
 * machine. The state machine has no data. It is represented only by the position of the last entry
 * that it has applied.
 */
final class SimulatedMember {
  static final long MIN_TIMEOUT = 10;
  static final long MAX_TIMEOUT = 20;

  private final Member member;
  private final List<Member> group;
  private final Random random;
  private final LongSupplier clock;
  private final RaftSimulation.Mistake mistake;

  // Durable: survives a crash.
  private final InMemoryEntryLog log = new InMemoryEntryLog();
  private PersistentState vote = PersistentState.INITIAL;
  private LogPosition persisted = LogPosition.NONE;

  // Volatile: lost in a crash.
  private int incarnation;
  private Raft raft;
  private LogPosition applied = LogPosition.NONE;
  private @Nullable Runnable pendingConfirmation;
  private @Nullable AppendEntries unconfirmedRequest;

  // State of a candidate.
  private @Nullable RequestVote voteRequest;
  private MemberList voters;
  private final Set<String> votesFrom = new HashSet<>();

  // State of a leader.
  private long leaderTerm = -1;
  private ReadRounds<SimulatedReads.Read> reads;
  private MemberList membersOfReads;
  private final Map<SimulatedMember, Long> nextIndex = new HashMap<>();

  SimulatedMember(
      Member member,
      List<Member> group,
      Random random,
      LongSupplier clock,
      RaftSimulation.Mistake mistake) {
    this.member = member;
    this.group = group;
    this.random = random;
    this.clock = clock;
    this.mistake = mistake;
    this.raft = newRaft();
    this.voters = raft.members();
    this.membersOfReads = raft.members();
    this.reads = new ReadRounds<>(raft.members(), member.name());
  }

  /**
   * Records the given member lists in this member's Raft log, and restarts Raft so that it uses
   * them.
   */
  void startWith(MemberHistory members) {
    log.recordMembers(members);
    raft = newRaft();
  }

  private Raft newRaft() {
    return new Raft(
        member,
        group,
        log,
        vote,
        v -> vote = v,
        new ElectionTimeout(
            MIN_TIMEOUT, () -> MIN_TIMEOUT + random.nextInt((int) (MAX_TIMEOUT - MIN_TIMEOUT) + 1)),
        persisted.index(),
        clock.getAsLong() + random.nextInt((int) MAX_TIMEOUT));
  }

  Member member() {
    return member;
  }

  String name() {
    return member.name();
  }

  Raft raft() {
    return raft;
  }

  InMemoryEntryLog log() {
    return log;
  }

  /** Returns the durable term and vote. */
  PersistentState vote() {
    return vote;
  }

  /** Returns how often this member has restarted. */
  int incarnation() {
    return incarnation;
  }

  /** Returns the position of the last entry whose effect is durable in the state machine. */
  LogPosition persisted() {
    return persisted;
  }

  /** Returns the position of the last entry that the state machine has applied. */
  LogPosition applied() {
    return applied;
  }

  /**
   * Returns whether this member has accepted or rejected an AppendEntries request, but has not sent
   * the response yet.
   */
  boolean isConfirming() {
    return pendingConfirmation != null;
  }

  boolean isLeader() {
    return raft.role() == Raft.Role.LEADER;
  }

  /** Ends the process, and restarts it with its durable data. */
  void crash() {
    incarnation++;
    if (mistake == RaftSimulation.Mistake.FORGETS_VOTES) {
      vote = new PersistentState(vote.term(), null);
    }
    log.crash(random);
    applied = persisted;
    // Empties the Raft log if it ends before the state machine's last durable entry, or has a
    // different term at that index. RaftLog.open does the same in a real member.
    if (persisted.index() > log.lastIndex()
        || (persisted.index() >= log.base().index()
            && log.termAt(persisted.index()) != persisted.term())) {
      log.reset(persisted);
    }
    pendingConfirmation = null;
    unconfirmedRequest = null;
    leaderTerm = -1;
    voteRequest = null;
    raft = newRaft();
  }

  /**
   * Returns whether the entry with this index and term would survive a crash now, either in the
   * Raft log or in the durable state machine.
   */
  boolean hasDurably(long index, long term) {
    return persisted.index() >= index
        || (log.synced() >= index && (index <= log.base().index() || log.termAt(index) == term));
  }

  void syncLog() {
    if (mistake == RaftSimulation.Mistake.COUNTS_OWN_LOG_BEFORE_SYNC) {
      raft.logSynced(log.lastIndex());
    } else {
      raft.logSynced(log.sync());
    }
  }

  /** Applies each committed entry that is also durable in this member's own Raft log. */
  void apply(SafetyChecker safety) {
    long end = Math.min(raft.commitIndex(), Math.max(log.synced(), applied.index()));
    while (applied.index() < end) {
      LogEntry entry = log.at(applied.index() + 1);
      safety.checkApplied(this, entry);
      applied = new LogPosition(entry.term(), entry.index());
    }
  }

  /** Makes the state machine durable, with all entries that it has applied. */
  void persist() {
    if (applied.index() > persisted.index()) {
      persisted = applied;
    }
  }

  /**
   * Deletes a random number of entries from the beginning of the Raft log. Deletes only entries
   * whose effects are durable in the state machine.
   */
  void purgeLog() {
    long upTo = Math.min(persisted.index(), log.lastIndex());
    if (upTo > log.base().index()) {
      log.purge(upTo - random.nextInt((int) (upTo - log.base().index())));
    }
  }

  /**
   * Replaces this member's state machine with a copy of the source's state machine, if the source
   * has applied more entries.
   */
  void installFrom(SimulatedMember source) {
    LogPosition position = source.applied;
    if (position.index() > applied.index()) {
      persisted = position;
      applied = position;
      raft.stateInstalled(position, clock.getAsLong());
    }
  }

  // Followers

  /**
   * Appends the entries of a request and prepares the response, which {@link #confirm} sends later.
   * A member handles one request at a time, so it drops a request that arrives while a response is
   * pending.
   */
  void append(AppendEntries request, RaftSimulation.ResponseSender sender) {
    if (pendingConfirmation != null) {
      return;
    }
    AppendEntriesResponse response = raft.handleAppendEntries(request, clock.getAsLong());
    unconfirmedRequest = response.success() ? request : null;
    pendingConfirmation =
        () -> {
          long durable =
              mistake == RaftSimulation.Mistake.ACKNOWLEDGES_BEFORE_SYNC
                  ? log.lastIndex()
                  : log.sync();
          sender.send(request, raft.confirmDurable(request, response, durable));
        };
  }

  /**
   * Syncs the Raft log and sends the response that {@link #append} has prepared. Does nothing if no
   * response is pending.
   */
  void confirm() {
    Runnable confirmation = pendingConfirmation;
    if (confirmation != null) {
      pendingConfirmation = null;
      unconfirmedRequest = null;
      confirmation.run();
    }
  }

  /** Returns the request whose entries this member has accepted but not yet synced, or null. */
  @Nullable AppendEntries unconfirmedRequest() {
    return unconfirmedRequest;
  }

  // Candidates

  void startVote(RequestVote request) {
    votesFrom.clear();
    votesFrom.add(name());
    voters = raft.members();
    voteRequest = request;
  }

  void addVote(String voter) {
    votesFrom.add(voter);
  }

  /**
   * Returns whether this is the latest vote request of this member. Only votes for the latest
   * request are counted.
   */
  boolean isLatestRequest(RequestVote request) {
    return request.equals(voteRequest);
  }

  boolean hasMajority() {
    return hasMajorityOf(voters);
  }

  boolean hasMajorityOf(MemberList members) {
    return 2 * votesFrom.stream().filter(members::contains).count() > members.size();
  }

  // Leaders

  void startLeading() {
    leaderTerm = raft.term();
    membersOfReads = raft.members();
    reads = new ReadRounds<>(membersOfReads, name());
    nextIndex.clear();
  }

  ReadRounds<SimulatedReads.Read> reads() {
    return reads;
  }

  /**
   * Passes a changed member list to the linearizable reads that wait on this leader, and returns
   * the reads that can now complete. A read waits until a majority of the members has confirmed
   * that this member still leads. A change of the list can end that wait, because the members that
   * have already confirmed may form a majority of the new list.
   */
  List<SimulatedReads.Read> adaptReads() {
    if (!isLeader() || membersOfReads.equals(raft.members())) {
      return List.of();
    }
    membersOfReads = raft.members();
    return reads.membersChanged(membersOfReads, name());
  }

  /**
   * Returns the term in which this member most recently became the leader, or -1 if it has not been
   * the leader since its last restart.
   */
  long leaderTerm() {
    return leaderTerm;
  }

  /** Returns the index of the first entry in the next request to this follower. */
  long nextIndex(SimulatedMember follower) {
    return nextIndex.getOrDefault(follower, log.lastIndex() + 1);
  }

  void setNextIndex(SimulatedMember follower, long index) {
    nextIndex.put(follower, index);
  }
}
