package toystore.db.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

class MemberHistoryTest {
  private static final List<Member> THREE =
      List.of(
          new Member("member-1", 1, "nowhere", 1),
          new Member("member-2", 2, "nowhere", 2),
          new Member("member-3", 3, "nowhere", 3));

  @Test
  @DisplayName("A member that has installed a state does not answer for the entries before it")
  void installedStateHidesEarlierChanges() {
    MemberHistory history = MemberHistory.of(THREE).withUnknownAt(new LogPosition(1, 39));
    assertThat(history.asOf(0)).isNull();
    assertThat(history.asOf(33)).isNull();
    assertThat(history.asOf(39)).isNull();
    assertThat(history.asOf(-1)).as("before the first entry").isEqualTo(MemberHistory.of(THREE));
  }

  @Test
  @DisplayName("A member that has seen all entries knows the members as of each entry")
  void completeLogAnswersForEachEntry() {
    MemberList two = new MemberList(new LogPosition(1, 20), THREE.subList(0, 2));
    MemberHistory history = MemberHistory.of(THREE).append(two);
    assertThat(history.asOf(19)).isEqualTo(MemberHistory.of(THREE));
    assertThat(history.asOf(20)).isEqualTo(history);
  }

  @Test
  @DisplayName("A list from a log that an installed state has replaced allows no answer either")
  void listOfAReplacedLogProvesNothing() {
    MemberList uncommitted = new MemberList(new LogPosition(1, 5), THREE.subList(0, 2));
    MemberHistory history =
        MemberHistory.of(THREE).append(uncommitted).withUnknownAt(new LogPosition(2, 10));
    assertThat(history.asOf(4)).isNull();
    assertThat(history.asOf(5)).isNull();
  }
}
