package toystore.db.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.log.InMemoryEntryLog;

/**
 * Tests single decisions that other tests did not notice when they were changed on purpose. See
 * {@code db/raft/MUTANTS.md}.
 *
 * <p>These changes survive because they are harmless; most move the bound of a comparison:
 *
 * <ul>
 *   <li>{@code TermLimit.isPossible}: Nobody leads or requests votes in term 0.
 *   <li>{@code Raft.grantPreVote}: Two members never have the same id.
 *   <li>{@code Raft.handleAppendEntries}, {@code LogMatching}: {@code contradictsCommitted} has
 *       already compared the entry at the commit index.
 *   <li>{@code Raft.stateInstalled}, {@code Raft.advanceCommitIndex}: With equal indexes, nothing
 *       changes.
 *   <li>{@code Raft.acceptLeader}, without the check for a leader: A leader has already refused
 *       another sender of its term, and a later term has made it a follower.
 *   <li>{@code Raft.stateInstalled}, if a reset of the log makes every member a follower: A
 *       leader's log has all committed entries, so only a later term resets it, and that has made
 *       it a follower.
 *   <li>{@code MemberChanges.membersAsOf}, {@code MemberHistory.agreeingWith}: The entry at the
 *       base of a log is committed, and has the base's term.
 *   <li>{@code MemberHistory.summary}: The result is an equal copy.
 *   <li>{@code MembersFile.read}: The decoder refuses a file that has only a checksum.
 *   <li>{@code RaftLog}: The log syncs once more, keeps an empty segment, reads from the file, or
 *       lets a full segment take one more write. No test counts open files or reads its log
 *       message.
 *   <li>{@code TornTail}: The additional bytes are zeros, belong to valid records, or are judged by
 *       another check.
 *   <li>{@code MembershipChange}: A deadline moves by a nanosecond, or the thread polls without a
 *       pause.
 * </ul>
 */
class RaftDecisionTest extends RaftFixture {
  private static final long NOW = 1_000;

  /** The log has an entry of term 1 and one of term 3. */
  @BeforeEach
  void fillLog() {
    log.append(List.of(entry(1, 0), entry(3, 1)));
    log.sync();
    raft = start(-1);
  }

  private void lead() {
    raft.startElection(NOW);
    raft.becomeLeader(4, NOW);
    assertThat(raft.role()).isEqualTo(Raft.Role.LEADER);
  }

  private boolean grants(Member candidate, long term, LogPosition lastLog, boolean preVote) {
    RequestVote request = new RequestVote(candidate.name(), term, lastLog, preVote);
    return raft.handleRequestVote(request, NOW).voteGranted();
  }

  @Test
  @DisplayName("A vote is durable also if the member already knew the term of the candidate")
  void voteInAKnownTermIsDurable() {
    raft.observeTerm(7, NOW);
    assertThat(grants(LOW, 7, LONGER_LOG, false)).isTrue();
    assertThat(stored)
        .containsExactly(new PersistentState(7, null), new PersistentState(7, LOW.name()));
    assertThat(grants(HIGH, 7, LONGER_LOG, false)).isFalse();
  }

  @Test
  @DisplayName("Only a granted vote postpones the member's own election")
  void grantedVotePostponesElection() {
    assertThat(grants(LOW, 7, new LogPosition(1, 0), false)).isFalse();
    assertThat(raft.electionDeadline()).isEqualTo(TIMEOUT);
    assertThat(grants(LOW, 7, LONGER_LOG, false)).isTrue();
    assertThat(raft.electionDeadline()).isEqualTo(NOW + TIMEOUT);
  }

  @Test
  @DisplayName("A leader stops leading when it votes in a later term")
  void voteEndsLeadership() {
    lead();
    assertThat(grants(HIGH, 5, new LogPosition(4, 900), false)).isTrue();
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
    assertThat(raft.leader()).isNull();
  }

  @Test
  @DisplayName("A leader stops leading when a follower responds with a later term")
  void responseOfALaterTermEndsLeadership() {
    lead();
    AppendEntriesResponse response = new AppendEntriesResponse(5, false, 0);
    assertThat(raft.handleAppendEntriesResponse(HIGH.name(), response, NOW)).isFalse();
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
    assertThat(raft.term()).isEqualTo(5);
  }

  @Test
  @DisplayName("A leader that steps down starts no election before the given time")
  void steppingDownEndsLeadership() {
    lead();
    raft.stepDown(NOW, NOW + 7);
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
    assertThat(raft.leader()).isNull();
    assertThat(raft.electionDeadline()).isEqualTo(NOW + 7);
  }

  @Test
  @DisplayName("A pre-vote asks for the next term, and changes nothing")
  void preVoteAsksForTheNextTerm() {
    assertThat(raft.preVoteRequest())
        .isEqualTo(new RequestVote(SELF.name(), 4, new LogPosition(3, 1), true));
    assertThat(raft.term()).isEqualTo(3);
    assertThat(raft.startElection(NOW))
        .isEqualTo(new RequestVote(SELF.name(), 4, new LogPosition(3, 1), false));
    assertThat(raft.electionDeadline()).isEqualTo(NOW + TIMEOUT);
  }

  @Test
  @DisplayName("A member rejects a pre-vote for its current term")
  void preVoteForTheCurrentTermIsRejected() {
    raft.observeTerm(5, NOW);
    assertThat(grants(HIGH, 5, LONGER_LOG, true)).isFalse();
    assertThat(grants(HIGH, 6, LONGER_LOG, true)).isTrue();
  }

  @Test
  @DisplayName("A request of an earlier term has no effect")
  void requestOfAnEarlierTermHasNoEffect() {
    AppendEntries old =
        new AppendEntries(HIGH.name(), 2, new LogPosition(1, 0), 1, List.of(entry(2, 1)));
    AppendEntriesResponse response = raft.handleAppendEntries(old, NOW);
    assertThat(raft.confirmDurable(old, response, log.sync()))
        .isEqualTo(new AppendEntriesResponse(3, false, 1));
    assertThat(raft.handleInstallState(HIGH.name(), 2, 100, NOW)).isFalse();
    assertThat(log.lastPosition()).isEqualTo(new LogPosition(3, 1));
    assertThat(raft.leader()).isNull();
    assertThat(raft.commitIndex()).isEqualTo(-1);
    assertThat(raft.electionDeadline()).isEqualTo(TIMEOUT);
  }

  @Test
  @DisplayName("A request of the leader postpones the election")
  void leaderPostponesElection() {
    raft.handleAppendEntries(
        new AppendEntries(HIGH.name(), 3, log.lastPosition(), -1, List.of()), NOW);
    assertThat(raft.leader()).isEqualTo(HIGH.name());
    assertThat(raft.electionDeadline()).isEqualTo(NOW + TIMEOUT);
    raft.postponeElection(NOW + 20);
    assertThat(raft.electionDeadline()).isEqualTo(NOW + 20 + TIMEOUT);
  }

  @Test
  @DisplayName("A candidate's election is not postponed by its disk")
  void onlyFollowersPostponeElections() {
    raft.startElection(NOW);
    raft.postponeElection(NOW + 20);
    assertThat(raft.electionDeadline()).isEqualTo(NOW + TIMEOUT);
  }

  @Test
  @DisplayName("A leader commits an entry when its own copy is the last one that becomes durable")
  void ownSyncCommits() {
    lead();
    assertThat(raft.firstIndexOfTerm()).isEqualTo(2);
    AppendEntriesResponse response = new AppendEntriesResponse(4, true, 2);
    assertThat(raft.handleAppendEntriesResponse(HIGH.name(), response, NOW)).isTrue();
    assertThat(raft.followerProgress().matchIndex(HIGH.name())).isEqualTo(2);
    assertThat(raft.commitIndex()).isEqualTo(-1);
    raft.logSynced(log.sync());
    assertThat(raft.commitIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("A member that no longer leads commits nothing after a sync")
  void formerLeaderCommitsNothing() {
    lead();
    AppendEntriesResponse response = new AppendEntriesResponse(4, true, 2);
    assertThat(raft.handleAppendEntriesResponse(HIGH.name(), response, NOW)).isTrue();
    raft.stepDown(NOW, NOW);
    raft.logSynced(log.sync());
    assertThat(raft.commitIndex()).isEqualTo(-1);
  }

  @Test
  @DisplayName("A leader knows when each follower responded last")
  void leaderRecordsContacts() {
    lead();
    assertThat(raft.followerProgress().heardFromMajority(NOW + 50, 49)).isFalse();
    assertThat(raft.followerProgress().heardFromMajority(NOW + 50, 50)).isTrue();
    raft.followerProgress().recordContact(LOW.name(), NOW + 30);
    assertThat(raft.followerProgress().heardFromMajority(NOW + 50, 20)).isTrue();
    assertThat(raft.followerProgress().nanosSinceResponse(LOW.name(), NOW + 50))
        .as("a busy follower is alive, but has not responded")
        .isEqualTo(50);
    AppendEntriesResponse rejection = new AppendEntriesResponse(4, false, 0);
    assertThat(raft.handleAppendEntriesResponse(HIGH.name(), rejection, NOW + 40)).isTrue();
    assertThat(raft.followerProgress().heardFromMajority(NOW + 50, 10)).isTrue();
    assertThat(raft.followerProgress().nanosSinceResponse(HIGH.name(), NOW + 50)).isEqualTo(10);
  }

  @Test
  @DisplayName("A member keeps its log if the installed state ends with the last entry of this log")
  void installedStateAtTheEndOfTheLogKeepsTheLog() {
    raft.stateInstalled(new LogPosition(3, 1), NOW);
    assertThat(log.base()).isEqualTo(LogPosition.NONE);
    assertThat(raft.commitIndex()).isEqualTo(1);
  }

  /** Appends entries after the first one, and returns whether the member accepts them. */
  private boolean accepts(long term, long leaderCommit, LogEntry... entries) {
    AppendEntries request =
        new AppendEntries(HIGH.name(), term, new LogPosition(1, 0), leaderCommit, List.of(entries));
    AppendEntriesResponse response = raft.handleAppendEntries(request, NOW);
    return raft.confirmDurable(request, response, log.sync()).success();
  }

  @Test
  @DisplayName("An entry that differs only from the last entry of the log replaces it")
  void lastEntryIsReplaced() {
    assertThat(accepts(4, -1, entry(4, 1))).isTrue();
    assertThat(log.lastPosition()).isEqualTo(new LogPosition(4, 1));
  }

  @Test
  @DisplayName("A heartbeat commits no entry that the leader's log may not have")
  void heartbeatCommitsOnlyWhatItConfirms() {
    AppendEntries heartbeat =
        new AppendEntries(HIGH.name(), 4, new LogPosition(1, 0), 1, List.of());
    AppendEntriesResponse response = raft.handleAppendEntries(heartbeat, NOW);
    assertThat(raft.confirmDurable(heartbeat, response, log.sync()).success()).isTrue();
    assertThat(log.lastIndex()).isEqualTo(1);
    assertThat(raft.commitIndex()).isZero();
  }

  @Test
  @DisplayName("Repeated entries are accepted again, and a different committed entry is refused")
  void committedEntriesAreRepeatedButNotReplaced() {
    assertThat(accepts(4, 1, entry(3, 1))).isTrue();
    assertThat(raft.commitIndex()).isEqualTo(1);
    assertThat(accepts(4, 1, entry(3, 1))).isTrue();
    assertThat(accepts(4, 1, entry(4, 1))).isFalse();
    AppendEntries heartbeat =
        new AppendEntries(HIGH.name(), 5, new LogPosition(4, 1), 1, List.of());
    assertThat(raft.handleAppendEntries(heartbeat, NOW).success()).isFalse();
    log.purge(1);
    assertThat(raft.handleAppendEntries(heartbeat, NOW).success()).as("after a purge").isFalse();
    assertThat(raft.term()).isEqualTo(4);
    assertThat(log.lastPosition()).isEqualTo(new LogPosition(3, 1));
  }

  @Test
  @DisplayName("A leader ignores responses of members that do not follow it")
  void responseOfAStrangerIsIgnored() {
    lead();
    AppendEntriesResponse response = new AppendEntriesResponse(4, true, 2);
    assertThat(raft.handleAppendEntriesResponse("stranger", response, NOW)).isFalse();
  }

  @Test
  @DisplayName("One member of two is no majority")
  void halfIsNoMajority() {
    FollowerProgress followers = new FollowerProgress();
    followers.reset(new Membership(SELF, List.of(LOW, SELF), new InMemoryEntryLog()), NOW);
    assertThat(followers.heardFromMajority(NOW + 50, 49)).isFalse();
    assertThat(followers.heardFromMajority(NOW + 50, 50)).isTrue();
  }

  @Test
  @DisplayName("A leader that is elected again forgets the acknowledgements and the learner it had")
  void newTermForgetsFollowersOfTheOldTerm() {
    lead();
    raft.handleAppendEntriesResponse(HIGH.name(), new AppendEntriesResponse(4, true, 2), NOW);
    raft.memberChanges().replicateToLearner(new Member("member-4", 4, "nowhere", 4), NOW);
    raft.stepDown(NOW, NOW);
    raft.startElection(NOW);
    raft.becomeLeader(5, NOW);
    assertThat(raft.followerProgress().matchIndex(HIGH.name())).isEqualTo(-1);
    assertThat(raft.followers()).containsExactly(LOW, HIGH);
  }

  @Test
  @DisplayName("A leader that installs the state of a later term can start elections again")
  void leaderThatInstallsAStateRestartsItsTimer() {
    lead();
    raft.stateInstalled(new LogPosition(6, 900), NOW);
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
    assertThat(raft.electionDeadline()).isEqualTo(NOW + TIMEOUT);
  }
}
