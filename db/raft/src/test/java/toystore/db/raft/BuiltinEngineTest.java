package toystore.db.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.support.conformance.TestGroup.await;
import static toystore.tests.support.conformance.TestGroup.get;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.conformance.DamagedLogSuite;
import toystore.tests.support.conformance.FixedState;
import toystore.tests.support.conformance.GroupSuite;
import toystore.tests.support.conformance.LeaderLossSuite;
import toystore.tests.support.conformance.LogSizeSuite;
import toystore.tests.support.conformance.MemberRejoinSuite;
import toystore.tests.support.conformance.MembershipSuite;
import toystore.tests.support.conformance.MissedEntriesSuite;
import toystore.tests.support.conformance.NetworkSuite;
import toystore.tests.support.conformance.RecordedEvents;
import toystore.tests.support.conformance.SteadyGroupSuite;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.conformance.TestLedger;

/**
 * Runs the tests that every engine must pass with the built-in engine, and tests what only this
 * engine promises.
 */
@Order(3)
@Timeout(180)
class BuiltinEngineTest {
  @TempDir Path directory;

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class Groups extends GroupSuite {
    Groups() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  class LogSize extends LogSizeSuite {
    LogSize() {
      super(new BuiltinLogEngine());
    }
  }

  /** These tests share a group, so they run one after the other. */
  @Nested
  class SteadyGroup extends SteadyGroupSuite {
    SteadyGroup() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class LeaderLoss extends LeaderLossSuite {
    LeaderLoss() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class Network extends NetworkSuite {
    Network() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class MissedEntries extends MissedEntriesSuite {
    MissedEntries() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class DamagedLog extends DamagedLogSuite {
    DamagedLog() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class Membership extends MembershipSuite {
    Membership() {
      super(new BuiltinLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class MemberRejoin extends MemberRejoinSuite {
    MemberRejoin() {
      super(new BuiltinLogEngine());
    }
  }

  @Test
  @DisplayName("Barriers commit no entry, whatever the size of the group")
  void barriersCommitNoEntry() {
    for (int size : new int[] {3, 5}) {
      Path files = directory.resolve("group-of-" + size);
      try (TestGroup group =
          TestGroup.of(new BuiltinLogEngine(), files, size).steady().startAll()) {
        group.awaitLeader(size);
        group.submit(1);
        long committed = group.member(size).log().status().commitIndex();
        for (int i = 0; i < 5; i++) {
          for (int member = 1; member <= size; member++) {
            get(group.member(member).log().barrier());
          }
        }
        assertThat(group.member(size).log().status().commitIndex()).isEqualTo(committed);
      }
    }
  }

  /**
   * A listener may handle the start of leadership slowly, but a failed member must halt at once.
   */
  @Test
  @DisplayName("A fatal event is delivered while the listener still handles an earlier event")
  void fatalEventIsNotDelayedByASlowListener() {
    try (TestGroup group = TestGroup.of(new BuiltinLogEngine(), directory, 1)) {
      CountDownLatch leadershipGate = group.blockLeadershipEvents();
      TestGroup.Running member = group.start(1);
      group.awaitLeader(1);
      try {
        member.log().submit(TestLedger.command(TestLedger.POISON, 0));
        await().until(() -> !member.events().fatal().isEmpty());
        assertThat(member.events().timesLed()).isZero();
        assertThat(member.events().fatal()).singleElement().asString().contains("planted");
      } finally {
        leadershipGate.countDown();
      }
    }
  }

  @Test
  @DisplayName("A member that starts with a fetched state of a later term can start again")
  void fetchedStateOfLaterTermAllowsAnotherStart() {
    try (TestGroup group = TestGroup.of(new BuiltinLogEngine(), directory, 3)) {
      LogGroup member = group.asMember(1);
      Path files = directory.resolve("files");
      ReplicatedLog log =
          new BuiltinLogEngine()
              .createWithoutVote(member, files, 5)
              .start(
                  group.settings(1),
                  new FixedState(new LogPosition(6, 10)),
                  new RecordedEvents(new CountDownLatch(0)));
      log.close();

      assertThat(new BuiltinLogEngine().open(member, files))
          .isInstanceOfSatisfying(
              CheckedLogFiles.Intact.class,
              again -> assertThat(again.currentTerm()).isGreaterThanOrEqualTo(6));
    }
  }
}
