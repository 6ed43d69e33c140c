package toystore.db.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.tests.support.conformance.TestGroup.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.LogStorageException;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.polling.RepeatedAfterPause;

/**
 * The settings of some members name other members than before. Two groups without a common member
 * must never continue the same log.
 */
@Timeout(180)
@Tag("slow")
class ChangedSettingsTest {
  /** Longer than the election timeout of every member. */
  private static final Duration SEVERAL_ELECTIONS = Duration.ofSeconds(3);

  @TempDir Path directory;

  private static void assertRefusesToStart(TestGroup group, int member, String members) {
    assertThatThrownBy(() -> group.start(member))
        .isInstanceOf(LogStorageException.class)
        .hasMessageContaining(
            "belongs to a group with the members member-1 (id 1), member-2 (id 2), member-3 (id 3),"
                + " but the settings name the members "
                + members)
        .hasMessageContaining("Restore the settings");
  }

  private TestGroup startedAndStopped() {
    TestGroup group =
        TestGroup.withElectionTimeout(new BuiltinLogEngine(), directory, 3, Duration.ofMillis(300))
            .startAll();
    group.submit(1);
    group.awaitAllEqual();
    group.stopAll();
    return group;
  }

  @Test
  @DisplayName("If the settings change from three members to one, this member does not start alone")
  void memberDoesNotStartAlone() {
    try (TestGroup three = startedAndStopped();
        TestGroup one = three.withSize(1)) {
      assertRefusesToStart(one, 1, "member-1 (id 1)");
      assertRefusesToStart(one, 1, "member-1 (id 1)");

      three.start(2);
      three.start(3);
      three.submit(2);
      three.start(1);
      three.awaitAllHave(List.of(1L, 2L));
    }
  }

  @RepeatedAfterPause
  @DisplayName("If the settings change from three members to five, new members elect no leader")
  void newMembersElectNoLeader() {
    try (TestGroup three = startedAndStopped();
        TestGroup five = three.withSize(5)) {
      three.start(1);
      three.start(2);
      long term = three.awaitLeader(2).log().status().term();

      assertRefusesToStart(
          five,
          3,
          "member-1 (id 1), member-2 (id 2), member-3 (id 3), member-4 (id 4), member-5 (id 5)");
      five.start(4);
      five.start(5);

      await()
          .during(SEVERAL_ELECTIONS)
          .until(() -> five.currentLeader() == null && three.currentLeader() != null);
      assertThat(five.member(5).log().status().commitIndex()).isEqualTo(-1);
      three.submit(2);
      assertThat(three.member(2).log().status().term()).isEqualTo(term);
      three.awaitAllHave(List.of(1L, 2L));
    }
  }

  @Test
  @DisplayName("Files of an earlier version, which name no members, adopt the settings once")
  void filesOfAnEarlierVersionAdoptTheSettings() throws IOException {
    try (TestGroup three = startedAndStopped();
        TestGroup one = three.withSize(1)) {
      Path file =
          three
              .raftDirectory(1)
              .resolve(three.id().toString())
              .resolve("current")
              .resolve("raft-members");
      Files.delete(file);

      three.startAll();
      three.submit(2);
      three.awaitAllHave(List.of(1L, 2L));
      three.stopAll();

      assertThat(file).exists();
      assertRefusesToStart(one, 1, "member-1 (id 1)");
    }
  }
}
