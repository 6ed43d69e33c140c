package toystore.tests.support.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.tests.support.conformance.TestGroup.get;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.LogEngine;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;

/** Tests a group of three members without failures. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SteadyGroupSuite {
  private final LogEngine engine;

  protected SteadyGroupSuite(LogEngine engine) {
    this.engine = engine;
  }

  @AutoClose private TestGroup group;

  @BeforeAll
  void start(@TempDir Path directory) {
    group = TestGroup.of(engine, directory, 3).steady().startAll();
    group.awaitLeader(3);
  }

  @Test
  @DisplayName("All members apply the submitted commands, and the submitter gets the results")
  void allMembersApplyAndTheSubmitterGetsResults() {
    ReplicatedLog leader = group.awaitLeader(3).log();
    int before = group.member(3).ledger().size();
    List<CompletableFuture<ReplicatedLog.Applied>> submitted = new ArrayList<>();
    for (long id = 0; id < 200; id++) {
      submitted.add(leader.submit(TestLedger.command(1_000 + id, 0)));
    }
    long index = -1;
    for (int i = 0; i < submitted.size(); i++) {
      ReplicatedLog.Applied applied = get(submitted.get(i));
      assertThat(applied.result()).isEqualTo((long) before + i);
      assertThat(applied.index()).isGreaterThan(index);
      index = applied.index();
    }
    group.awaitAllEqual();
    assertThat(group.member(1).ledger().ids().subList(before, before + 200))
        .startsWith(1_000L)
        .endsWith(1_199L)
        .isSorted();
  }

  @Test
  @DisplayName("A follower rejects commands and returns the name of the leader")
  void followerRejectsCommandsAndNamesTheLeader() {
    int before = group.member(3).ledger().size();
    for (int follower : List.of(1, 2)) {
      assertThatThrownBy(() -> group.member(follower).log().submit(TestLedger.command(5, 0)).join())
          .isInstanceOf(CompletionException.class)
          .cause()
          .isInstanceOfSatisfying(
              NotLeaderException.class, e -> assertThat(e.leader()).isEqualTo("member-3"));
    }
    group.submit(6);
    group.awaitAllEqual();
    assertThat(group.member(3).ledger().size()).isEqualTo(before + 1);
  }
}
