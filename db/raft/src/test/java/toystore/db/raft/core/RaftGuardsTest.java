package toystore.db.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * Gives a member the late and outdated calls against which {@link Raft} has guards. Simulations
 * rarely produce them.
 */
class RaftGuardsTest extends RaftFixture {
  private static final long NOW = 1_000;
  private static final LogPosition SHORTER_LOG = new LogPosition(1, 1);

  @BeforeEach
  void fillLog() {
    log.append(List.of(entry(1, 0), entry(1, 1), entry(2, 2), entry(2, 3), entry(3, 4)));
    log.sync();
    raft = start(-1);
  }

  private AppendEntriesResponse receive(AppendEntries request, long syncedIndex) {
    return raft.confirmDurable(request, raft.handleAppendEntries(request, NOW), syncedIndex);
  }

  /** Returns the index of the first entry of the new term. */
  private long lead() {
    raft.becomeLeader(raft.startElection(NOW).term(), NOW);
    return raft.firstIndexOfTerm();
  }

  private boolean responds(Member follower, boolean success, long index) {
    AppendEntriesResponse response = new AppendEntriesResponse(raft.term(), success, index);
    return raft.handleAppendEntriesResponse(follower.name(), response, NOW);
  }

  private boolean grantsVote(Member candidate, long term, LogPosition lastLog) {
    return raft.handleRequestVote(new RequestVote(candidate.name(), term, lastLog, false), NOW)
        .voteGranted();
  }

  private boolean grantsPreVote(LogPosition lastLog) {
    return raft.handleRequestVote(new RequestVote(LOW.name(), 20, lastLog, true), NOW)
        .voteGranted();
  }

  @Test
  @DisplayName("Votes count only in their term, and only while the member is a candidate")
  void lateVotesDoNotElect() {
    long earlier = raft.startElection(NOW).term();
    long present = raft.startElection(NOW).term();
    raft.becomeLeader(earlier, NOW);
    assertThat(raft.role()).isEqualTo(Raft.Role.CANDIDATE);

    raft.stepDown(NOW, NOW);
    raft.becomeLeader(present, NOW);
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
    assertThatIllegalStateException().isThrownBy(() -> raft.propose(new byte[] {1}));
  }

  @Test
  @DisplayName("A candidate of an earlier term or with an outdated log does not use up the vote")
  void refusedCandidateLeavesTheVoteFree() {
    raft.observeTerm(7, NOW);
    assertThat(grantsVote(LOW, 6, LONGER_LOG)).isFalse();
    assertThat(grantsVote(LOW, 7, SHORTER_LOG)).isFalse();
    assertThat(grantsVote(HIGH, 7, LONGER_LOG)).isTrue();
  }

  @Test
  @DisplayName("A pre-vote starts an election only at a better member whose last one did not fail")
  void onlyBetterMemberStartsAnElection() {
    assertThat(grantsPreVote(LONGER_LOG)).isTrue();
    assertThat(raft.electionDeadline()).isEqualTo(TIMEOUT);
    assertThat(grantsPreVote(SHORTER_LOG)).isFalse();
    assertThat(raft.electionDeadline()).isEqualTo(NOW);

    raft.electionFailed(NOW);
    assertThat(grantsPreVote(SHORTER_LOG)).isFalse();
    assertThat(raft.electionDeadline()).isEqualTo(NOW + TIMEOUT);
  }

  @Test
  @DisplayName("A member that does not know the members leaves the election to others")
  void memberWithoutMembersIsNoCandidate() {
    // A crash has come between the record of a fetched state and the state itself.
    MemberList unknown = new MemberList(log.lastPosition(), List.of());
    log.recordMembers(MemberHistory.of(List.of(LOW, SELF, HIGH)).append(unknown));
    raft = start(-1);
    assertThat(raft.mayLead()).isFalse();
    assertThat(grantsPreVote(log.lastPosition())).isTrue();
  }

  @Test
  @DisplayName("A leader grants no pre-vote, and ignores a late report of a failed election")
  void leaderIgnoresElections() {
    lead();
    assertThat(grantsPreVote(new LogPosition(9, 900))).isFalse();
    raft.electionFailed(NOW);
    raft.stepDown(NOW, NOW);
    assertThat(grantsPreVote(log.lastPosition())).as("it is still the better member").isFalse();
  }

  @Test
  @DisplayName("Nothing shortens the pause of a leader that has stepped down")
  void pauseIsNotShortened() {
    raft.stepDown(NOW, 10 * NOW);
    raft.electionFailed(NOW);
    raft.postponeElection(NOW);
    assertThat(raft.electionDeadline()).isEqualTo(10 * NOW);
  }

  @Test
  @DisplayName("A follower accepts the leader of a later term, and knows when it last heard one")
  void leaderContactIsKnown() {
    assertThat(raft.nanosSinceLeaderContact(NOW)).isEqualTo(-1);
    receive(append(8, log.lastPosition(), -1), 4);
    AppendEntries next = new AppendEntries(LOW.name(), 9, log.lastPosition(), -1, List.of());
    assertThat(receive(next, 4).success()).isTrue();
    assertThat(raft.nanosSinceLeaderContact(NOW + 7)).isEqualTo(7);
    assertThat(raft.nanosSinceLeaderContact(NOW - 7)).isZero();
    lead();
    assertThat(raft.nanosSinceLeaderContact(NOW)).isEqualTo(-1);
  }

  @Test
  @DisplayName("An entry that replaces a durable one is acknowledged only after its own sync")
  void replacementIsNotDurableYet() {
    AppendEntries request = append(9, SHORTER_LOG, 2, entry(8, 2));
    assertThat(receive(request, 1)).isEqualTo(new AppendEntriesResponse(9, false, 1));
    assertThat(receive(request, 1).success()).as("repeated").isFalse();
    assertThat(raft.commitIndex()).isEqualTo(-1);
    assertThat(receive(request, log.sync()).success()).isTrue();
  }

  @Test
  @DisplayName("A sync from before a truncation does not cover the entries that follow later")
  void outdatedSyncDoesNotCoverLaterEntries() {
    AppendEntries heartbeat = append(8, log.lastPosition(), -1);
    AppendEntriesResponse response = raft.handleAppendEntries(heartbeat, NOW);
    receive(append(9, SHORTER_LOG, -1, entry(9, 2)), 1);
    log.sync();
    raft.confirmDurable(heartbeat, response, 4);
    assertThatOwnEntryCountsOnlyAfterItsSync();
  }

  @Test
  @DisplayName("A leader's sync covers neither more than it names, nor entries that follow later")
  void syncCoversOnlyItsEntries() {
    raft.logSynced(900);
    assertThatOwnEntryCountsOnlyAfterItsSync();
    long next = raft.propose(new byte[] {1}).index();
    responds(LOW, true, next);
    raft.logSynced(next - 1);
    assertThat(raft.commitIndex()).isEqualTo(next - 1);
  }

  @Test
  @DisplayName("The syncs of a log that an installed state has replaced do not count")
  void syncsOfAReplacedLogDoNotCount() {
    raft.startElection(NOW);
    raft.stateInstalled(new LogPosition(3, 2), NOW);
    assertThat(raft.role()).as("it may have other members now").isEqualTo(Raft.Role.FOLLOWER);
    assertThat(raft.term()).isEqualTo(4);
    assertThatOwnEntryCountsOnlyAfterItsSync();
  }

  private void assertThatOwnEntryCountsOnlyAfterItsSync() {
    long first = lead();
    responds(LOW, true, first);
    assertThat(raft.commitIndex()).as("only one follower has the entry").isLessThan(first);
    raft.logSynced(log.sync());
    assertThat(raft.commitIndex()).isEqualTo(first);
  }

  @Test
  @DisplayName("A follower acknowledges what an earlier sync or an installed state has covered")
  void durableEntriesStayDurable() {
    assertThat(receive(append(9, log.lastPosition(), -1), 1).success()).isTrue();
    AppendEntries request = append(9, log.lastPosition(), -1, entry(9, 5));
    AppendEntriesResponse response = raft.handleAppendEntries(request, NOW);
    raft.stateInstalled(new LogPosition(9, 5), NOW);
    assertThat(raft.confirmDurable(request, response, 4).success()).isTrue();
  }

  @Test
  @DisplayName("A follower that refuses a request commits nothing, and claims no more than it got")
  void refusalPromisesNothing() {
    assertThat(receive(append(9, new LogPosition(8, 20), 4), 4).success()).isFalse();
    assertThat(raft.commitIndex()).isEqualTo(-1);

    AppendEntries heartbeat = append(9, SHORTER_LOG, -1);
    AppendEntriesResponse response = raft.handleAppendEntries(heartbeat, NOW);
    raft.observeTerm(10, NOW);
    assertThat(raft.confirmDurable(heartbeat, response, 4))
        .isEqualTo(new AppendEntriesResponse(10, false, 1));
  }

  @Test
  @DisplayName("A leader reads the refusal of a follower with a longer log, but counts no copy")
  void refusalIsNoAcknowledgement() {
    long first = lead();
    raft.logSynced(log.sync());
    assertThat(responds(LOW, false, 900)).isTrue();
    assertThat(responds(HIGH, false, first)).isTrue();
    assertThat(raft.commitIndex()).isEqualTo(-1);
  }

  @Test
  @DisplayName("No restart, and no outdated request, state or sync, lowers the commit index")
  void commitIndexNeverFalls() {
    log.purge(1);
    assertThat(start(-1).commitIndex()).isEqualTo(1);
    raft = start(3);
    receive(append(9, log.lastPosition(), 2), 4);
    raft.stateInstalled(new LogPosition(2, 2), NOW);
    assertThat(raft.commitIndex()).isEqualTo(3);

    long first = lead();
    responds(LOW, true, raft.propose(new byte[] {1}).index());
    raft.logSynced(log.sync());
    raft.logSynced(first);
    assertThat(raft.commitIndex()).isEqualTo(first + 1);
  }

  @Test
  @DisplayName("A leader that removes itself leads until the removal is committed, and no longer")
  void removedLeaderLeadsUntilTheCommit() {
    responds(LOW, true, lead());
    raft.logSynced(log.sync());
    long removal = raft.memberChanges().proposeMembers(List.of(LOW, HIGH), NOW).index();
    responds(LOW, true, removal);
    assertThat(raft.role()).isEqualTo(Raft.Role.LEADER);
    responds(HIGH, true, removal);
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
  }
}
