package toystore.db.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.log.InMemoryEntryLog;

/** Tests single decisions of a member. {@code RaftProtocolTest} tests whole groups. */
class RaftTest extends RaftFixture {

  @BeforeEach
  void fillLog() {
    log.append(List.of(entry(1, 0), entry(1, 1), entry(2, 2), entry(2, 3), entry(3, 4)));
    raft = start(-1);
  }

  private AppendEntriesResponse appendAndSync(AppendEntries append, long now) {
    AppendEntriesResponse response = raft.handleAppendEntries(append, now);
    return raft.confirmDurable(append, response, log.sync());
  }

  // Published bugs that this test would find:
  // - A follower votes for two candidates in one term.
  //   https://github.com/camunda/camunda/issues/5356
  // - A member stores the term and the vote in two steps. After a crash between these steps, it can
  //   vote again.
  //   https://github.com/hashicorp/raft/issues/661
  // - A member forgets its vote although its term has not changed.
  //   https://github.com/etcd-io/etcd/pull/2461
  @Test
  @DisplayName("A vote is durable before it is granted, and a member votes once per term")
  void voteIsDurableAndGivenOncePerTerm() {
    RequestVote first = new RequestVote(LOW.name(), 7, LONGER_LOG, false);
    assertThat(raft.handleRequestVote(first, 0).voteGranted()).isTrue();
    assertThat(stored).containsExactly(new PersistentState(7, LOW.name()));
    assertThat(raft.handleRequestVote(first, 0).voteGranted()).as("again").isTrue();
    assertThat(
            raft.handleRequestVote(new RequestVote(HIGH.name(), 7, LONGER_LOG, false), 0)
                .voteGranted())
        .isFalse();
    assertThat(stored).hasSize(1);
  }

  @Test
  @DisplayName("A candidate with a shorter log or an older last term gets no vote")
  void candidateWithOutdatedLogGetsNoVote() {
    for (LogPosition outdated : List.of(new LogPosition(3, 3), new LogPosition(2, 900))) {
      assertThat(
              raft.handleRequestVote(new RequestVote(LOW.name(), 7, outdated, false), 0)
                  .voteGranted())
          .isFalse();
    }
    assertThat(raft.term()).isEqualTo(7);
  }

  // Published bugs that this test would find:
  // - After the leader has ended, the followers refuse each other's pre-votes forever.
  //   https://github.com/etcd-io/etcd/issues/9586
  // - A follower refuses all pre-votes as long as it remembers a leader.
  //   https://github.com/hashicorp/raft/issues/606
  @Test
  @DisplayName("A member that hears from a leader rejects pre-votes")
  void preVoteIsRejectedWhileALeaderIsHeard() {
    appendAndSync(append(3, log.lastPosition(), -1), 1_000);
    RequestVote preVote = new RequestVote(LOW.name(), 4, LONGER_LOG, true);
    assertThat(raft.handleRequestVote(preVote, 1_000 + MIN_TIMEOUT - 1).voteGranted()).isFalse();
    assertThat(raft.handleRequestVote(preVote, 1_000 + MIN_TIMEOUT).voteGranted()).isTrue();
    assertThat(stored).isEmpty();
  }

  @Test
  @DisplayName("A member that is the better candidate starts an election itself, but only once")
  void betterCandidateStartsAnElectionItselfOnce() {
    RequestVote equal = new RequestVote(LOW.name(), 4, log.lastPosition(), true);
    assertThat(raft.handleRequestVote(equal, 20).voteGranted()).isFalse();
    assertThat(raft.electionDeadline()).isEqualTo(20);

    raft.electionFailed(20);
    assertThat(raft.electionDeadline()).isEqualTo(20 + TIMEOUT);
    assertThat(raft.handleRequestVote(equal, 30).voteGranted())
        .as("after the member's own election failed")
        .isTrue();
    RequestVote higher = new RequestVote(HIGH.name(), 4, log.lastPosition(), true);
    assertThat(start(-1).handleRequestVote(higher, 30).voteGranted()).isTrue();
  }

  // Published bug that this test would find:
  // - A follower always returns its last index when it rejects entries, so the leader repeats the
  //   same request forever.
  //   https://github.com/cubefs/cubefs/issues/2376
  @Test
  @DisplayName("A rejection skips one conflicting term at a time, and never a committed entry")
  void rejectionSkipsOneTermAndNoCommittedEntry() {
    assertThat(appendAndSync(append(9, new LogPosition(8, 20), -1), 0))
        .isEqualTo(new AppendEntriesResponse(9, false, 4));
    assertThat(appendAndSync(append(9, new LogPosition(8, 4), -1), 0).matchIndex()).isEqualTo(3);
    assertThat(appendAndSync(append(9, new LogPosition(8, 3), -1), 0).matchIndex()).isEqualTo(1);
    assertThat(appendAndSync(append(9, new LogPosition(1, 0), 0), 0).success()).isTrue();
    assertThat(appendAndSync(append(9, new LogPosition(8, 1), 0), 0).matchIndex()).isZero();
    assertThat(log.lastIndex()).as("last index after the rejections").isEqualTo(4);
  }

  @Test
  @DisplayName("New entries replace all existing entries from the first conflict on")
  void entriesReplaceConflictingOnes() {
    AppendEntriesResponse response =
        appendAndSync(append(9, new LogPosition(1, 0), -1, entry(1, 1), entry(8, 2)), 0);
    assertThat(response).isEqualTo(new AppendEntriesResponse(9, true, 2));
    assertThat(log.lastPosition()).isEqualTo(new LogPosition(8, 2));

    // An old message that arrives late truncates nothing.
    appendAndSync(append(9, new LogPosition(1, 0), -1, entry(1, 1)), 0);
    assertThat(log.lastPosition()).isEqualTo(new LogPosition(8, 2));
  }

  // Published bugs that this test would find:
  // - A follower responds to a request although its term has changed while it was writing the
  //   entries.
  //   https://github.com/canonical/raft/pull/367
  // - A follower acknowledges entries before it has synced them.
  //   https://github.com/camunda/camunda/issues/4160
  @Test
  @DisplayName("A follower acknowledges only durable entries, and only in the term of the request")
  void onlyDurableEntriesOfTheTermAreAcknowledged() {
    AppendEntries request = append(9, log.lastPosition(), 5, entry(9, 5));
    AppendEntriesResponse response = raft.handleAppendEntries(request, 0);
    assertThat(raft.confirmDurable(request, response, 4).success()).as("not synced").isFalse();
    assertThat(raft.commitIndex()).isEqualTo(-1);

    raft.handleRequestVote(new RequestVote(LOW.name(), 10, LONGER_LOG, false), 0);
    assertThat(raft.confirmDurable(request, response, log.sync()))
        .isEqualTo(new AppendEntriesResponse(10, false, 5));
  }

  // Published bug that this test would find:
  // - A leader repeats forever that a follower must install a snapshot that the follower already
  //   has.
  //   https://github.com/apache/ratis/pull/1567
  @Test
  @DisplayName(
      "A follower whose log ends where the leader's log begins gets entries instead of a state")
  void followerThatEndsAtTheLeadersBaseGetsEntries() {
    InMemoryEntryLog leaderLog = new InMemoryEntryLog();
    leaderLog.append(List.of(entry(1, 0), entry(1, 1), entry(2, 2), entry(2, 3), entry(3, 4)));
    leaderLog.append(List.of(entry(3, 5)));
    leaderLog.purge(4);
    Raft leader =
        new Raft(
            HIGH,
            List.of(LOW, SELF, HIGH),
            leaderLog,
            new PersistentState(3, HIGH.name()),
            stored::add,
            new ElectionTimeout(MIN_TIMEOUT, () -> TIMEOUT),
            4,
            0);
    leader.startElection(0);
    leader.becomeLeader(4, 0);

    AppendEntries append = leader.appendEntriesFrom(5, List.of(leaderLog.at(5), leaderLog.at(6)));
    assertThat(append.prevLog()).isEqualTo(new LogPosition(3, 4));
    assertThat(appendAndSync(append, 0)).isEqualTo(new AppendEntriesResponse(4, true, 6));
    assertThat(raft.handleInstallState(HIGH.name(), 4, 5, 0)).isFalse();
    assertThat(raft.handleInstallState(HIGH.name(), 4, 6, 0)).isTrue();
  }

  // Published bugs that this test would find:
  // - A leader commits entries of earlier terms by counting copies.
  //   https://github.com/logcabin/logcabin/issues/44
  // - A follower that catches up helps to commit entries of an earlier term, which a later leader
  //   removes.
  //   https://github.com/nats-io/nats-server/pull/6944
  @Test
  @DisplayName(
      "A leader commits entries of earlier terms only together with an entry of its own term")
  void earlierTermsCommitOnlyWithAnEntryOfThisTerm() {
    raft.startElection(0);
    raft.becomeLeader(raft.term(), 0);
    raft.logSynced(log.sync());
    raft.handleAppendEntriesResponse(
        HIGH.name(), new AppendEntriesResponse(raft.term(), true, 4), 0);
    assertThat(raft.commitIndex()).isEqualTo(-1);
    raft.handleAppendEntriesResponse(
        HIGH.name(), new AppendEntriesResponse(raft.term(), true, 5), 0);
    assertThat(raft.commitIndex()).isEqualTo(5);
  }

  @Test
  @DisplayName("A leader starts no election, and starts one again after it was deposed")
  void leaderHasNoElectionTimeout() {
    raft.startElection(0);
    raft.becomeLeader(raft.term(), 0);
    assertThat(raft.electionDeadline()).isGreaterThan(Duration.ofDays(365).toNanos());
    raft.observeTerm(raft.term() + 1, 1_000);
    assertThat(raft.electionDeadline()).isEqualTo(1_000 + TIMEOUT);
  }

  @Test
  @DisplayName("A message with an impossible term has no effect")
  void impossibleTermHasNoEffect() {
    for (long term :
        List.of(3 + TermLimit.MAX_TERM_STEP + 1, Long.MAX_VALUE, -1L, Long.MIN_VALUE)) {
      assertThat(appendAndSync(append(term, log.lastPosition(), 4), 0).success()).isFalse();
      assertThat(raft.handleInstallState(HIGH.name(), term, 100, 0)).isFalse();
      assertThat(
              raft.handleRequestVote(new RequestVote(HIGH.name(), term, LONGER_LOG, false), 0)
                  .voteGranted())
          .isFalse();
      raft.observeTerm(term, 0);
    }
    assertNothingChanged();
    raft.observeTerm(3 + TermLimit.MAX_TERM_STEP, 0);
    assertThat(raft.term()).isEqualTo(3 + TermLimit.MAX_TERM_STEP);
  }

  private void assertNothingChanged() {
    assertThat(raft.term()).isEqualTo(3);
    assertThat(raft.leader()).isNull();
    assertThat(raft.commitIndex()).isEqualTo(-1);
    assertThat(raft.electionDeadline()).isEqualTo(TIMEOUT);
    assertThat(log.lastIndex()).isEqualTo(4);
    assertThat(stored).isEmpty();
  }

  @Test
  @DisplayName("Messages of senders that are not other members have no effect")
  void unknownSenderHasNoEffect() {
    for (String sender : List.of("stranger", SELF.name(), "")) {
      AppendEntries append =
          new AppendEntries(sender, 9, log.lastPosition(), 4, List.of(entry(9, 5)));
      assertThat(appendAndSync(append, 0).success()).isFalse();
      assertThat(raft.handleInstallState(sender, 9, 100, 0)).isFalse();
      assertThat(
              raft.handleRequestVote(new RequestVote(sender, 9, LONGER_LOG, false), 0)
                  .voteGranted())
          .isFalse();
    }
    assertNothingChanged();
  }

  /** Such a candidate cannot win, because a leader of the later term was already elected. */
  @Test
  @DisplayName("A candidate with an entry of its own term or a later term has no effect")
  void candidateWithEntriesOfItsTermHasNoEffect() {
    for (long lastTerm : List.of(9L, 10L, Long.MAX_VALUE)) {
      RequestVote request = new RequestVote(HIGH.name(), 9, new LogPosition(lastTerm, 900), false);
      assertThat(raft.handleRequestVote(request, 0).voteGranted()).isFalse();
    }
    assertNothingChanged();
  }

  @Test
  @DisplayName("Entries that contradict committed entries have no effect")
  void contradictionOfCommittedEntriesHasNoEffect() {
    assertThat(appendAndSync(append(9, log.lastPosition(), 4), 0).success()).isTrue();
    for (AppendEntries contradiction :
        List.of(
            append(10, new LogPosition(8, 4), 4, entry(10, 5)),
            append(10, new LogPosition(1, 1), 4, entry(2, 2), entry(8, 3)))) {
      assertThat(appendAndSync(contradiction, 0).success()).isFalse();
    }
    assertThat(raft.term()).isEqualTo(9);
    assertThat(log.lastPosition()).isEqualTo(new LogPosition(3, 4));
  }

  @Test
  @DisplayName("A follower accepts only one leader in a term")
  void secondLeaderInATermIsRejected() {
    assertThat(appendAndSync(append(9, log.lastPosition(), 4), 0).success()).isTrue();
    AppendEntries second = new AppendEntries(LOW.name(), 9, log.lastPosition(), 4, List.of());
    assertThat(appendAndSync(second, 0).success()).isFalse();
    assertThat(raft.leader()).isEqualTo(HIGH.name());
  }

  @Test
  @DisplayName("A leader ignores a response that acknowledges entries which the leader lacks")
  void impossibleResponseIsIgnored() {
    raft.startElection(0);
    raft.becomeLeader(raft.term(), 0);
    raft.logSynced(log.sync());
    for (AppendEntriesResponse impossible :
        List.of(
            new AppendEntriesResponse(raft.term(), true, 6),
            new AppendEntriesResponse(raft.term(), true, Long.MAX_VALUE),
            new AppendEntriesResponse(Long.MAX_VALUE, false, 5))) {
      for (Member follower : List.of(LOW, HIGH)) {
        assertThat(raft.handleAppendEntriesResponse(follower.name(), impossible, 0)).isFalse();
      }
    }
    assertThat(raft.role()).isEqualTo(Raft.Role.LEADER);
    assertThat(raft.commitIndex()).isEqualTo(-1);
  }

  // Published bugs that this test would find:
  // - A follower that installs an older snapshot removes the entries after the snapshot.
  //   https://github.com/camunda/camunda/issues/6092
  // - A follower keeps its old log after it has installed a snapshot, and then rejects all entries.
  //   https://github.com/camunda/camunda/issues/10202
  // - After an install, a member keeps entries that differ from those in the snapshot.
  //   https://github.com/databendlabs/openraft/pull/753
  @Test
  @DisplayName(
      "After an install, a member keeps its log only if the log has the last entry of the state")
  void installedStateKeepsOnlyAnAgreeingLog() {
    raft.stateInstalled(new LogPosition(2, 3), 0);
    assertThat(log.lastIndex()).isEqualTo(4);
    assertThat(raft.commitIndex()).isEqualTo(3);
    raft.stateInstalled(new LogPosition(7, 4), 0);
    assertThat(log.base()).isEqualTo(new LogPosition(7, 4));
    assertThat(log.lastIndex()).isEqualTo(4);
  }

  @Test
  @DisplayName("A member that installs a state with entries of a later term adopts this term")
  void installedStateOfLaterTermRaisesTheTerm() {
    long later = raft.term() + 3;
    raft.stateInstalled(new LogPosition(later, 9), 0);
    assertThat(raft.term()).isEqualTo(later);
    assertThat(stored).containsExactly(new PersistentState(later, null));
  }
}
