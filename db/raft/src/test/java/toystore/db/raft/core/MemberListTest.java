package toystore.db.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/** Tests lists of members, and their text form. */
class MemberListTest {
  private static final Member ONE = new Member("member-1", 1, "host-1", 11);
  private static final Member TWO = new Member("member-2", 2, "host-2", 12);
  private static final Member THREE = new Member("member-3", 3, "host-3", 13);
  private static final LogPosition POSITION = new LogPosition(4, 7);

  private static MemberList list(Member... members) {
    return new MemberList(POSITION, List.of(members));
  }

  @Test
  @DisplayName("A list orders its members by id, and describes them")
  void membersAreOrderedById() {
    MemberList list = list(THREE, ONE, TWO);
    assertThat(list.members()).containsExactly(ONE, TWO, THREE);
    assertThat(list.size()).isEqualTo(3);
    assertThat(list.describe()).isEqualTo("member-1 (id 1), member-2 (id 2), member-3 (id 3)");
    assertThat(list.others(TWO)).containsExactly(ONE, THREE);
    assertThat(list.contains("member-2")).isTrue();
    assertThat(list.contains("member-4")).isFalse();
    assertThat(list().isKnown()).isFalse();
    assertThat(list.isKnown()).isTrue();
  }

  @Test
  @DisplayName("Two members never have the same name or the same id")
  void namesAndIdsAreUnique() {
    assertInvalid(new Member("member-9", 1, "host-9", 9));
    assertInvalid(new Member("member-1", 9, "host-9", 9));
    assertInvalid(new Member("", 9, "host-9", 9));
    assertInvalid(new Member("member-9", 9, "", 9));
    assertInvalid(new Member("member 9", 9, "host-9", 9));
    assertInvalid(new Member("member-9", 9, "host-9\n", 9));
  }

  private static void assertInvalid(Member added) {
    assertThatThrownBy(() -> list(ONE, TWO, added)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("Lists are equal if names and ids are equal, and one step changes one member")
  void oneStepChangesOneMember() {
    Member moved = new Member("member-2", 2, "other-host", 99);
    Member otherId = new Member("member-2", 9, "host-2", 12);
    Member otherName = new Member("member-9", 2, "host-2", 12);
    assertThat(list(ONE, TWO).hasSameMembers(list(ONE, moved))).isTrue();
    assertThat(list(ONE, TWO).differsByOneMember(list(ONE, moved))).isFalse();
    for (Member replaced : List.of(otherId, otherName, THREE)) {
      assertThat(list(ONE, TWO).hasSameMembers(list(ONE, replaced))).isFalse();
      assertThat(list(ONE, TWO).differsByOneMember(list(ONE, replaced))).isFalse();
    }
    assertThat(list(ONE, TWO).hasSameMembers(list(ONE))).isFalse();
    assertThat(list(ONE).hasSameMembers(list(ONE, TWO))).isFalse();
    assertThat(list(ONE, TWO).differsByOneMember(list(ONE))).isTrue();
    assertThat(list(ONE).differsByOneMember(list(ONE, TWO))).isTrue();
    assertThat(list(ONE).differsByOneMember(list(ONE, TWO, THREE))).isFalse();
  }

  @Test
  @DisplayName("The text form contains all lists")
  void textContainsAllLists() throws IOException {
    MemberHistory history = MemberHistory.of(List.of(ONE)).append(list(ONE, TWO)).append(list());
    String text = MemberListCodec.encode(history);
    assertThat(text)
        .isEqualTo(
            "list 0 -1\n1 member-1 host-1 11\n"
                + "list 4 7\n1 member-1 host-1 11\n2 member-2 host-2 12\nlist 4 7\n");
    assertThat(MemberListCodec.decode(text)).isEqualTo(history);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1 member-1 host-1 11\n",
        "list 0 -1\n1 member-1 host-1\n",
        "list 0 -1\n1 member-1 host-1 11 12\n",
        "list 0 -1\n1 member-1 host-1 port\n",
        "list 0 -1 1\n",
        "lists 0 -1\n",
        "list 0 -1\n1 member-1 host-1 11\n1 member-2 host-2 12\n"
      })
  @DisplayName("An invalid text is refused")
  void invalidTextIsRefused(String text) {
    assertThatThrownBy(() -> MemberListCodec.decode(text)).isInstanceOf(IOException.class);
  }

  @Test
  @DisplayName("An entry contains exactly its own list")
  void entryContainsItsOwnList() throws IOException {
    assertThat(MemberListCodec.read(MemberListCodec.write(list(ONE, TWO))))
        .isEqualTo(list(ONE, TWO));
    String text = MemberListCodec.encode(new MemberHistory(List.of(list(ONE))));
    assertThat(MemberListCodec.read(entry(4, 7, text))).isEqualTo(list(ONE));
    assertNotRead(entry(5, 7, text));
    assertNotRead(entry(4, 8, text));
    assertNotRead(entry(4, 7, text + text));
    assertNotRead(entry(4, 7, "list 4 7\n"));
  }

  private static LogEntry entry(long term, long index, String text) {
    return LogEntry.ofMembers(term, index, text.getBytes(StandardCharsets.UTF_8));
  }

  private static void assertNotRead(LogEntry entry) {
    assertThatThrownBy(() -> MemberListCodec.read(entry))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("does not contain its list of members");
  }
}
