package toystore.db.raft.core;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * The Raft protocol of one member (Ongaro & Ousterhout 2014). This class only makes decisions: it
 * sends no message, never waits and uses no thread. Requests are arguments and responses are return
 * values. The caller must make its calls one at a time. A term and a vote are durable when the
 * method that changed them returns. The caller must sync the log before it sends a response that
 * depends on the log.
 *
 * <p>This class goes beyond figure 2 of the paper in five ways:
 *
 * <ul>
 *   <li>The members of the group can change, one at a time ({@link Membership}).
 *   <li>An election begins with a pre-vote (Ongaro's thesis §9.6).
 *   <li>A member that receives a pre-vote request starts an election itself if it is the better
 *       candidate: its log is more up to date, or the logs end at the same position and its id is
 *       higher.
 *   <li>The rejection of an {@link AppendEntries} request contains the index up to which the logs
 *       may still agree (§5.3, last paragraphs).
 *   <li>There are no snapshots (§7). A member that needs deleted entries <i>installs a state</i>
 *       instead: it fetches the state machine's data from another member.
 * </ul>
 *
 * <p>{@code RaftProtocolTest} runs this class in simulations with delayed and lost messages,
 * crashes and irregular clocks.
 *
 * <p>Times are readings of a monotonic clock, in nanoseconds.
 */
public final class Raft {
  public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /** A duration in nanoseconds that is longer than any process runs. */
  private static final long NEVER = Long.MAX_VALUE / 2;

  private final Member self;
  private final Membership membership;
  private final EntryLog log;
  private final Consumer<PersistentState> storage;
  private final ElectionTimeout electionTimeout;

  private long term;
  private @Nullable String votedFor;
  private Role role = Role.FOLLOWER;
  private @Nullable String leader;
  private long commitIndex;
  private long electionDeadline;
  private boolean heardFromLeader;
  private long lastLeaderContact;
  private boolean lastElectionFailed;
  private long durableIndex;

  /** The progress of the followers. Used only while this member leads. */
  private final FollowerProgress followers = new FollowerProgress();

  private final MemberChanges memberChanges;
  private long firstIndexOfTerm;

  /**
   * Restores a member from its durable state.
   *
   * @param members the members from this node's settings. If a member list is stored with the log,
   *     that list defines the group, and the settings only provide addresses
   * @param storage a function that stores a term and a vote, and returns only when they are durable
   * @param committed index of the last entry that the state machine contains; all entries up to it
   *     are committed
   * @param electionDeadline the time at which the member starts an election unless a leader
   *     contacts it first
   */
  public Raft(
      Member self,
      Collection<Member> members,
      EntryLog log,
      PersistentState persistent,
      Consumer<PersistentState> storage,
      ElectionTimeout electionTimeout,
      long committed,
      long electionDeadline) {
    this.self = self;
    this.membership = new Membership(self, members, log);
    this.log = log;
    this.storage = storage;
    this.electionTimeout = electionTimeout;
    this.term = persistent.term();
    this.votedFor = persistent.votedFor();
    this.commitIndex = Math.max(committed, log.base().index());
    this.durableIndex = log.lastIndex();
    this.electionDeadline = electionDeadline;
    this.memberChanges = new MemberChanges(this, membership, followers, log);
  }

  public Role role() {
    return role;
  }

  public long term() {
    return term;
  }

  /** The leader of the current term, or null if this member does not know it. */
  public @Nullable String leader() {
    return leader;
  }

  public long commitIndex() {
    return commitIndex;
  }

  public LogPosition lastLog() {
    return log.lastPosition();
  }

  /**
   * The index of the first entry of this leader's term. When this entry is committed, all earlier
   * entries are committed too.
   */
  public long firstIndexOfTerm() {
    return firstIndexOfTerm;
  }

  /**
   * Returns the time at which this member starts an election unless a leader contacts it first. A
   * leader starts no election.
   */
  public long electionDeadline() {
    return electionDeadline;
  }

  /** The time since the last message from the leader; -1 if it is unknown or this member leads. */
  public long nanosSinceLeaderContact(long now) {
    return role == Role.LEADER || !heardFromLeader ? -1 : Math.max(0, now - lastLeaderContact);
  }

  private void persistTermAndVote(long newTerm, @Nullable String newVote) {
    // Write to the storage before changing the fields. If the write fails, nothing has changed in
    // memory.
    storage.accept(new PersistentState(newTerm, newVote));
    term = newTerm;
    votedFor = newVote;
  }

  private void becomeFollower(@Nullable String newLeader, long now) {
    if (role == Role.LEADER) {
      electionDeadline = now + electionTimeout.randomNanos().getAsLong();
    }
    role = Role.FOLLOWER;
    leader = newLeader;
  }

  /**
   * Adopts the term of another member if that term is higher than the term of this member. This
   * member then becomes a follower. Ignores a term that is implausibly high ({@link TermLimit}).
   */
  public void observeTerm(long otherTerm, long now) {
    if (otherTerm > term && TermLimit.isPossible(term, otherTerm)) {
      persistTermAndVote(otherTerm, null);
      becomeFollower(null, now);
    }
  }

  /** Stops leading. This member starts no election before {@code notBefore}. */
  public void stepDown(long now, long notBefore) {
    becomeFollower(null, now);
    electionDeadline = notBefore;
  }

  // Elections (§5.2, §5.4.1)

  /**
   * Returns the pre-vote request to send before an election. This method does not change this
   * member.
   */
  public RequestVote preVoteRequest() {
    return new RequestVote(self.name(), term + 1, log.lastPosition(), true);
  }

  /**
   * Makes this member a candidate in the next term, and records its vote for itself. Returns the
   * request for the votes of the other members.
   */
  public RequestVote startElection(long now) {
    persistTermAndVote(term + 1, self.name());
    role = Role.CANDIDATE;
    leader = null;
    electionDeadline = now + electionTimeout.randomNanos().getAsLong();
    return new RequestVote(self.name(), term, log.lastPosition(), false);
  }

  /** Handles a pre-vote or an election in which this member did not get a majority. */
  public void electionFailed(long now) {
    if (role != Role.LEADER) {
      lastElectionFailed = true;
      electionDeadline =
          Math.max(electionDeadline, now + electionTimeout.randomNanos().getAsLong());
    }
  }

  /**
   * Restarts the election timeout if this member is a follower. Called when the follower was too
   * busy to read its leader's messages.
   */
  public void postponeElection(long now) {
    if (role == Role.FOLLOWER) {
      electionDeadline =
          Math.max(electionDeadline, now + electionTimeout.randomNanos().getAsLong());
    }
  }

  /**
   * Makes this member the leader after a majority has voted for it in {@code electedTerm}. Does
   * nothing if this member is no longer a candidate in that term.
   */
  public void becomeLeader(long electedTerm, long now) {
    if (role != Role.CANDIDATE || term != electedTerm) {
      return;
    }
    role = Role.LEADER;
    leader = self.name();
    lastElectionFailed = false;
    electionDeadline = now + NEVER;
    membership.learner(null);
    followers.reset(membership, now);
    // Append a no-op as the first entry of this term. A leader can commit the entries of earlier
    // terms only by committing an entry of its own term (§5.4.2).
    firstIndexOfTerm = log.lastIndex() + 1;
    propose(new byte[0]);
  }

  public RequestVoteResponse handleRequestVote(RequestVote request, long now) {
    Member candidate = membership.other(request.candidate());
    // Refuse an unknown candidate or an impossible request. A candidate's last entry is always from
    // an earlier term than the term for which it requests votes.
    if (candidate == null
        || !TermLimit.isPossible(term, request.term())
        || request.lastLog().term() >= request.term()) {
      return voteResponse(false);
    }
    boolean upToDate = request.lastLog().compareTo(log.lastPosition()) >= 0;
    if (request.preVote()) {
      return voteResponse(grantPreVote(candidate, request, upToDate, now));
    }
    if (request.term() < term) {
      return voteResponse(false);
    }
    boolean free =
        request.term() > term || votedFor == null || votedFor.equals(request.candidate());
    boolean granted = free && upToDate;
    if (request.term() > term) {
      persistTermAndVote(request.term(), granted ? request.candidate() : null);
      becomeFollower(null, now);
    } else if (granted && votedFor == null) {
      persistTermAndVote(term, request.candidate());
    }
    if (granted) {
      electionDeadline = now + electionTimeout.randomNanos().getAsLong();
    }
    return voteResponse(granted);
  }

  private RequestVoteResponse voteResponse(boolean granted) {
    return new RequestVoteResponse(term, granted, log.lastPosition());
  }

  private boolean grantPreVote(Member candidate, RequestVote request, boolean upToDate, long now) {
    boolean hasLeader =
        role == Role.LEADER
            || (heardFromLeader
                && now - lastLeaderContact < electionTimeout.trustNanos().getAsLong());
    if (hasLeader || request.term() <= term) {
      return false;
    }
    boolean better =
        mayLead()
            && (!upToDate
                || (request.lastLog().equals(log.lastPosition()) && self.id() > candidate.id()));
    if (better && !lastElectionFailed) {
      // This member is the better candidate, so let it start its own election now. Every member
      // that would vote for the sender would also vote for this member.
      electionDeadline = now;
    }
    return upToDate && (!better || lastElectionFailed);
  }

  // Replication (§5.3)

  /**
   * Appends a command to this leader's log. The leader's own copy of the entry counts toward a
   * majority only after {@link #logSynced} has reported that the copy is durable.
   */
  public LogEntry propose(byte[] command) {
    if (role != Role.LEADER) {
      throw new IllegalStateException("only a leader proposes");
    }
    LogEntry entry = LogEntry.of(term, log.lastIndex() + 1, command);
    log.append(List.of(entry));
    return entry;
  }

  /** Records that the log of this member is durable up to this index. */
  public void logSynced(long index) {
    durableIndex = Math.min(index, log.lastIndex());
    if (role == Role.LEADER) {
      advanceCommitIndex();
    }
  }

  /**
   * Returns the request for a follower that needs the entries from {@code nextIndex} on.
   *
   * @param entries the entries from {@code nextIndex} on, as many as the caller wants to send
   */
  public AppendEntries appendEntriesFrom(long nextIndex, List<LogEntry> entries) {
    LogPosition prevLog = new LogPosition(log.termAt(nextIndex - 1), nextIndex - 1);
    return new AppendEntries(self.name(), term, prevLog, commitIndex, entries);
  }

  /**
   * Appends a leader's entries. The caller must then sync the log and pass the returned response to
   * {@link #confirmDurable}, which returns the response to send.
   */
  public AppendEntriesResponse handleAppendEntries(AppendEntries request, long now) {
    if (LogMatching.contradictsCommitted(log, commitIndex, request)
        || !acceptLeader(request.leader(), request.term(), now)) {
      return new AppendEntriesResponse(term, false, log.lastIndex());
    }
    LogPosition prevLog = request.prevLog();
    // Check the previous entry only if it is not committed. A committed entry agrees with every
    // leader's log (§5.4.3), and this log may already have deleted it.
    if (prevLog.index() > commitIndex) {
      if (prevLog.index() > log.lastIndex()) {
        return new AppendEntriesResponse(term, false, log.lastIndex());
      }
      if (log.termAt(prevLog.index()) != prevLog.term()) {
        return new AppendEntriesResponse(
            term, false, LogMatching.lastIndexBeforeTermAt(log, commitIndex, prevLog.index()));
      }
    }
    List<LogEntry> missing =
        LogMatching.removeConflictsAndFindMissing(log, commitIndex, request.entries());
    durableIndex = Math.min(durableIndex, log.lastIndex());
    if (!missing.isEmpty()) {
      membership.beforeAppend(missing);
      log.append(missing);
    }
    long matchIndex =
        request.entries().isEmpty() ? prevLog.index() : request.entries().getLast().index();
    return new AppendEntriesResponse(term, true, matchIndex);
  }

  /**
   * Accepts the sender as the leader of its term, and returns true. Returns false if this member is
   * already in a higher term. Also returns false, and changes nothing, if the sender cannot be the
   * leader of that term: the sender is not another known member, the term is implausible ({@link
   * TermLimit}), or another member leads in that term.
   */
  private boolean acceptLeader(String sender, long senderTerm, long now) {
    boolean otherLeads = senderTerm == term && leader != null && !leader.equals(sender);
    if (membership.other(sender) == null || !TermLimit.isPossible(term, senderTerm) || otherLeads) {
      return false;
    }
    observeTerm(senderTerm, now);
    if (senderTerm < term || role == Role.LEADER) {
      return false;
    }
    role = Role.FOLLOWER;
    leader = sender;
    heardFromLeader = true;
    lastLeaderContact = now;
    lastElectionFailed = false;
    electionDeadline = now + electionTimeout.randomNanos().getAsLong();
    return true;
  }

  /**
   * Returns the final response to an AppendEntries request. Call this method after the log was
   * synced. A follower acknowledges entries only if they are durable and the follower is still in
   * the term of the request. In a later term, a new leader may already have removed these entries.
   *
   * @param response the response that {@link #handleAppendEntries} returned for this request
   * @param syncedIndex index up to which this member's log is durable
   * @return the response to send
   */
  public AppendEntriesResponse confirmDurable(
      AppendEntries request, AppendEntriesResponse response, long syncedIndex) {
    durableIndex = Math.max(durableIndex, Math.min(syncedIndex, log.lastIndex()));
    if (!response.success()) {
      return response;
    }
    if (term != request.term() || response.matchIndex() > Math.max(durableIndex, commitIndex)) {
      return new AppendEntriesResponse(term, false, Math.min(response.matchIndex(), durableIndex));
    }
    commitIndex = Math.max(commitIndex, Math.min(request.leaderCommit(), response.matchIndex()));
    return response;
  }

  /**
   * Handles a leader's notice that its log begins at {@code firstIndex}.
   *
   * @return whether this member needs entries before that index, and must therefore install a state
   */
  public boolean handleInstallState(String sender, long senderTerm, long firstIndex, long now) {
    return acceptLeader(sender, senderTerm, now) && commitIndex < firstIndex - 1;
  }

  /**
   * Updates the commit index, the term and the log after this member has installed a state. Empties
   * the log if it does not contain the entry at this position.
   *
   * @param position position of the last entry whose changes the installed state contains; this
   *     entry is committed
   */
  public void stateInstalled(LogPosition position, long now) {
    if (position.index() <= commitIndex) {
      return;
    }
    if (position.term() > term) {
      // The fetched state contains entries of a later term than this member's term, so adopt that
      // term. Otherwise this member could vote or append entries in an older term.
      persistTermAndVote(position.term(), null);
      becomeFollower(null, now);
    }
    if (position.index() > log.lastIndex() || log.termAt(position.index()) != position.term()) {
      log.reset(position);
      membership.afterReset();
      durableIndex = log.lastIndex();
      if (role == Role.CANDIDATE) {
        // Abandon this member's election. The skipped entries may have changed the members, so the
        // election might count its votes against an outdated member list.
        role = Role.FOLLOWER;
      }
    }
    commitIndex = position.index();
  }

  /**
   * Handles a follower's response to this leader.
   *
   * @return true if the response was accepted. False if this member does not lead in the term of
   *     the response, if the sender is not its follower, or if the response acknowledges entries
   *     that this leader does not have
   */
  public boolean handleAppendEntriesResponse(
      String follower, AppendEntriesResponse response, long now) {
    observeTerm(response.term(), now);
    if (role != Role.LEADER || !followers.isFollower(follower) || response.term() != term) {
      return false;
    }
    if (response.success() && response.matchIndex() > log.lastIndex()) {
      return false;
    }
    followers.recordResponse(follower, now);
    if (response.success()) {
      followers.recordMatch(follower, response.matchIndex());
      advanceCommitIndex();
      if (!mayLead()) {
        becomeFollower(null, now);
      }
    }
    return true;
  }

  /**
   * Commits the entries that a majority has, if the last of them belongs to the current term
   * (§5.4.2).
   */
  private void advanceCommitIndex() {
    long majority = followers.majorityIndex(durableIndex);
    if (majority > commitIndex && log.termAt(majority) == term) {
      commitIndex = majority;
    }
  }

  // Members of the group

  /**
   * Returns the voting members of the group. The list is empty if this member does not know who
   * they are.
   */
  public MemberList members() {
    return membership.current();
  }

  /**
   * Returns whether this member may start an election or lead. A removed member may do so until its
   * removal is committed, because it may be the only member whose log is up to date enough to win
   * an election (thesis §4.2.2).
   */
  public boolean mayLead() {
    return membership.current().isKnown()
        && (membership.includesSelf() || membership.current().position().index() > commitIndex);
  }

  /**
   * Returns the members to which this leader sends entries. They include the learner, if there is
   * one: a new member that is catching up and does not vote yet.
   */
  public List<Member> followers() {
    return membership.followers();
  }

  /**
   * Returns the object that changes the members of the group and answers other members' requests
   * for the member list.
   */
  public MemberChanges memberChanges() {
    return memberChanges;
  }

  /** Returns this leader's record of each follower's match index and last contact. */
  public FollowerProgress followerProgress() {
    return followers;
  }
}
