package toystore.db.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.log.InMemoryEntryLog;

/**
 * Tests what one member knows about the members of its group, and when it changes them. {@link
 * MembershipProtocolTest} tests whole groups.
 */
class MembershipTest {
  private static final Member LOW = new Member("member-1", 1, "nowhere", 1);
  private static final Member SELF = new Member("member-2", 2, "nowhere", 2);
  private static final Member HIGH = new Member("member-3", 3, "nowhere", 3);
  private static final Member ADDED = new Member("member-4", 4, "nowhere", 4);
  private static final List<Member> THREE = List.of(LOW, SELF, HIGH);
  private static final List<Member> FOUR = List.of(LOW, SELF, HIGH, ADDED);

  private final InMemoryEntryLog log = new InMemoryEntryLog();

  private Membership restored() {
    return new Membership(SELF, THREE, log);
  }

  private static LogEntry command(long term, long index) {
    return LogEntry.of(term, index, new byte[] {1});
  }

  private static LogEntry change(long term, long index, List<Member> members) {
    return Membership.entry(new LogPosition(term, index), members);
  }

  private static MemberList list(long term, long index, List<Member> members) {
    return new MemberList(new LogPosition(term, index), members);
  }

  @Test
  @DisplayName("Without a recorded list, the settings name the members")
  void settingsNameTheFirstMembers() {
    Membership membership = restored();
    assertThat(membership.current().members()).isEqualTo(THREE);
    assertThat(membership.includesSelf()).isTrue();
    assertThat(membership.known()).containsExactlyInAnyOrder(LOW, HIGH);
    assertThat(membership.other("member-3")).isEqualTo(HIGH);
    assertThat(membership.other("member-2")).as("itself").isNull();
    assertThat(membership.followers()).containsExactly(LOW, HIGH);
    assertThat(log.recordedMembers()).isNull();
  }

  @Test
  @DisplayName("The last list in the log counts, until its entry is replaced")
  void lastListCounts() {
    log.append(List.of(command(1, 0)));
    Membership membership = restored();
    membership.beforeAppend(List.of(command(1, 1), change(1, 2, FOUR), command(1, 3)));
    assertThat(membership.current()).isEqualTo(list(1, 2, FOUR));
    assertThat(membership.other("member-4")).isEqualTo(ADDED);
    assertThat(log.recordedMembers()).isEqualTo(membership.history());

    membership.beforeAppend(List.of(command(2, 3)));
    assertThat(membership.current().members()).isEqualTo(FOUR);

    membership.beforeAppend(List.of(command(2, 2)));
    assertThat(membership.current()).isEqualTo(list(0, -1, THREE));
    assertThat(log.recordedMembers()).isEqualTo(MemberHistory.of(THREE));
  }

  @Test
  @DisplayName("A member that was removed knows it, and a learner that was added is no learner")
  void removedMemberAndAddedLearner() {
    Membership membership = restored();
    membership.learner(ADDED);
    assertThat(membership.followers()).containsExactly(LOW, HIGH, ADDED);
    assertThat(membership.other("member-4")).isEqualTo(ADDED);
    assertThat(membership.current().members()).isEqualTo(THREE);

    membership.beforeAppend(List.of(change(1, 0, List.of(LOW, HIGH))));
    assertThat(membership.includesSelf()).isFalse();
    assertThat(membership.followers()).containsExactly(LOW, HIGH, ADDED);

    membership.beforeAppend(List.of(change(1, 1, List.of(LOW, HIGH, ADDED))));
    assertThat(membership.followers()).containsExactly(LOW, HIGH, ADDED);
    membership.learner(null);
    assertThat(membership.followers()).containsExactly(LOW, HIGH, ADDED);
  }

  @Test
  @DisplayName("After a restart, a member forgets lists whose entries a crash has removed")
  void restartForgetsLostLists() {
    log.append(List.of(command(1, 0), change(1, 1, FOUR)));
    MemberHistory both = MemberHistory.of(THREE).append(list(1, 1, FOUR));
    log.recordMembers(both.append(list(1, 2, List.of(LOW, SELF))));
    assertThat(restored().history()).isEqualTo(both);
    assertThat(log.recordedMembers()).isEqualTo(both);

    log.recordMembers(MemberHistory.of(THREE).append(list(2, 1, FOUR)));
    assertThat(restored().current().members()).as("another term").isEqualTo(THREE);

    log.recordMembers(both);
    log.purge(1);
    assertThat(restored().history()).as("at the base of the log").isEqualTo(both);
    assertThat(restored().known()).containsExactlyInAnyOrder(LOW, HIGH, ADDED);
  }

  /** The entry that removed this member may never be committed. Then the member may lead. */
  @Test
  @DisplayName("After a restart, a member still accepts messages of a removed member")
  void removedMemberIsStillKnown() {
    log.append(List.of(change(1, 0, THREE)));
    log.recordMembers(MemberHistory.of(FOUR).append(list(1, 0, THREE)));
    assertThat(restored().current().members()).isEqualTo(THREE);
    assertThat(restored().other("member-4")).isEqualTo(ADDED);
  }

  @Test
  @DisplayName("The settings know newer addresses than the lists in the log")
  void settingsHaveNewerAddresses() {
    Member outdated = new Member(HIGH.name(), HIGH.id(), "old-host", 99);
    log.recordMembers(MemberHistory.of(List.of(LOW, SELF, outdated, ADDED)));
    assertThat(restored().current().members()).isEqualTo(FOUR);
    assertThat(restored().other("member-3")).isEqualTo(HIGH);
  }

  @Test
  @DisplayName("A member accepts messages from a member that is introduced, but not from itself")
  void introducedMemberIsAccepted() {
    Membership membership = restored();
    membership.introduce(ADDED);
    membership.introduce(SELF);
    membership.introduce(new Member(HIGH.name(), HIGH.id(), "other-host", 99));
    assertThat(membership.known()).containsExactlyInAnyOrder(LOW, HIGH, ADDED);
    assertThat(membership.current().members()).isEqualTo(THREE);
  }

  @Test
  @DisplayName("The only member of a group remembers the last list that it has seen")
  void onlyMemberRemembersItsList() {
    MemberHistory alone = MemberHistory.of(List.of(SELF));
    log.reset(new LogPosition(3, 9));
    log.recordMembers(alone.withUnknownAt(new LogPosition(3, 9)));
    assertThat(restored().history()).isEqualTo(alone);

    for (List<Member> others : List.of(List.of(LOW), List.of(LOW, SELF))) {
      MemberHistory unknown = MemberHistory.of(others).withUnknownAt(new LogPosition(3, 9));
      log.recordMembers(unknown);
      assertThat(restored().history()).isEqualTo(unknown);
    }
    log.recordMembers(MemberHistory.unknown());
    assertThat(restored().current().isKnown()).isFalse();
    assertThat(restored().includesSelf()).isFalse();
  }

  @Test
  @DisplayName("A member that has installed a state asks for the members, and accepts one answer")
  void unknownMembersAreLearned() {
    LogPosition installed = new LogPosition(3, 9);
    log.recordMembers(MemberHistory.of(THREE));
    Membership membership = restored();
    log.reset(installed);
    membership.afterReset();
    assertThat(membership.current().isKnown()).isFalse();
    assertThat(membership.history().unknownPosition()).isEqualTo(installed);

    MemberHistory answer = MemberHistory.of(THREE).append(list(2, 5, FOUR));
    membership.learn(new LogPosition(3, 8), answer);
    assertThat(membership.current().isKnown()).as("answer to another question").isFalse();
    membership.learn(installed, answer);
    assertThat(membership.current().members()).isEqualTo(FOUR);
    assertThat(membership.history().unknownPosition()).isNull();
    assertThat(log.recordedMembers()).isEqualTo(membership.history());
    // The member does not know which lists there were between the first one and entry 5.
    assertThat(membership.history().asOf(4)).isNull();
    assertThat(membership.history().asOf(5)).isEqualTo(answer);
  }

  @Test
  @DisplayName("A member that joins keeps the lists that it got while it asked for the first one")
  void laterListsAreKept() {
    MemberHistory joining = MemberHistory.unknown().append(list(1, 2, FOUR));
    assertThat(joining.unknownPosition()).isEqualTo(LogPosition.NONE);
    assertThat(joining.learn(MemberHistory.of(THREE)))
        .isEqualTo(MemberHistory.of(THREE).append(list(1, 2, FOUR)));
    MemberHistory changedAtOnce = MemberHistory.of(THREE).append(list(1, 0, FOUR));
    assertThat(MemberHistory.unknown().learn(changedAtOnce)).isEqualTo(changedAtOnce);
  }

  private Raft raft() {
    return new Raft(
        SELF,
        THREE,
        log,
        new PersistentState(3, null),
        state -> {},
        new ElectionTimeout(100, () -> 150),
        -1,
        0);
  }

  private void acknowledge(Raft leader, long index) {
    leader.logSynced(log.sync());
    AppendEntriesResponse response = new AppendEntriesResponse(leader.term(), true, index);
    assertThat(leader.handleAppendEntriesResponse(HIGH.name(), response, 0)).isTrue();
  }

  @Test
  @DisplayName("A leader changes one member at a time, after an entry of its term is committed")
  void leaderChangesOneMemberAtATime() {
    Raft raft = raft();
    MemberChanges changes = raft.memberChanges();
    assertThat(changes.refusalOfMembers(FOUR)).isEqualTo("this member does not lead");
    raft.startElection(0);
    raft.becomeLeader(4, 0);
    assertThat(changes.refusalOfMembers(FOUR)).contains("has not committed an entry of its term");
    acknowledge(raft, 0);
    assertThat(changes.refusalOfMembers(THREE)).contains("only one member");
    assertThat(changes.refusalOfMembers(List.of(SELF))).contains("only one member");
    assertThat(changes.refusalOfMembers(List.of())).contains("only one member");

    LogEntry entry = changes.proposeMembers(FOUR, 0);
    assertThat(log.lastIndex()).isEqualTo(1);
    assertThat(log.at(1)).isSameAs(entry);
    assertThat(entry.index()).isEqualTo(1);
    assertThat(entry.term()).isEqualTo(4);
    assertThat(raft.members().members()).isEqualTo(FOUR);
    assertThat(raft.followerProgress().isFollower(ADDED.name())).isTrue();
    assertThat(changes.memberHistory().lists()).hasSize(2);
    assertThat(changes.refusalOfMembers(THREE)).contains("previous change");
    assertThatThrownBy(() -> changes.proposeMembers(THREE, 0))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("previous change");

    // With four members, a majority needs one more acknowledgement.
    acknowledge(raft, 1);
    assertThat(raft.commitIndex()).isZero();
    AppendEntriesResponse response = new AppendEntriesResponse(4, true, 1);
    assertThat(raft.handleAppendEntriesResponse(ADDED.name(), response, 0)).isTrue();
    assertThat(raft.commitIndex()).isEqualTo(1);
    assertThat(changes.refusalOfMembers(THREE)).isNull();
  }

  @Test
  @DisplayName("A leader replicates to a learner, which does not count")
  void learnerDoesNotCount() {
    Raft raft = raft();
    raft.startElection(0);
    raft.becomeLeader(4, 0);
    raft.memberChanges().replicateToLearner(ADDED, 0);
    assertThat(raft.followerProgress().isFollower(ADDED.name())).isTrue();
    assertThat(raft.memberChanges().knownMembers()).containsExactlyInAnyOrder(LOW, HIGH, ADDED);
    raft.logSynced(log.sync());
    AppendEntriesResponse response = new AppendEntriesResponse(4, true, 0);
    assertThat(raft.handleAppendEntriesResponse(ADDED.name(), response, 0)).isTrue();
    assertThat(raft.commitIndex()).isEqualTo(-1);
    raft.memberChanges().replicateToLearner(null, 0);
    assertThat(raft.followerProgress().isFollower(ADDED.name())).isFalse();
  }

  @Test
  @DisplayName("A member tells others the members only as of entries that it certainly has")
  void membersAreToldAsOfCertainEntries() {
    log.append(List.of(command(1, 0), command(1, 1), command(2, 2), command(2, 3)));
    log.recordMembers(MemberHistory.of(THREE).append(list(1, 1, FOUR)));
    MemberHistory four = MemberHistory.of(THREE).append(list(1, 1, FOUR));
    MemberChanges changes = raft().memberChanges();
    assertThat(changes.unknownMembersPosition()).isNull();
    assertThat(changes.membersAsOf(new LogPosition(1, 0))).isEqualTo(MemberHistory.of(THREE));
    assertThat(changes.membersAsOf(new LogPosition(1, 1))).isEqualTo(four);
    assertThat(changes.membersAsOf(new LogPosition(2, 3))).isEqualTo(four);
    assertThat(changes.membersAsOf(new LogPosition(3, 3))).as("another entry").isNull();
    assertThat(changes.membersAsOf(new LogPosition(2, 4))).as("a later entry").isNull();
    assertThat(changes.membersAsOf(LogPosition.NONE)).isEqualTo(MemberHistory.of(THREE));
  }

  @Test
  @DisplayName("A leader that asks for the members adopts the answer")
  void answerIsAdopted() {
    log.recordMembers(MemberHistory.unknown());
    MemberChanges changes = raft().memberChanges();
    assertThat(changes.unknownMembersPosition()).isEqualTo(LogPosition.NONE);
    changes.introduce(ADDED);
    assertThat(changes.knownMembers()).contains(ADDED);
    changes.membersLearned(LogPosition.NONE, MemberHistory.of(THREE));
    assertThat(changes.unknownMembersPosition()).isNull();
    assertThat(changes.memberHistory()).isEqualTo(MemberHistory.of(THREE));
  }
}
