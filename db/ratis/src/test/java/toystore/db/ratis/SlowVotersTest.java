package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import toystore.db.log.patience.Patience;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.suites.LongSuite;

@LongSuite.Faults
@Isolated("it delays the votes of all groups in this JVM")
@Timeout(180)
class SlowVotersTest {
  /** A place at which Ratis runs the code of a test. */
  private static final String VOTE = "RaftServerImpl.requestVote";

  private static final Duration DELAY = RatisProperties.REQUEST_TIMEOUT.plusMillis(300);

  @Test
  @DisplayName("A new group on a crowded machine elects a leader although each vote takes long")
  void slowVotesCount(@TempDir Path directory) {
    try (TestGroup group =
        TestGroup.of(new RatisLogEngine(), directory, 3).adaptingTimeouts(Patience.LONGEST)) {
      delayVotes(DELAY);
      group.setCrowded(true);

      var leader = group.startAll().awaitLeader();
      group.submit(1);

      await().untilAsserted(() -> assertThat(leader.ledger().ids()).containsExactly(1L));
    }
  }

  @Test
  @DisplayName("A group on a quiet machine learns that votes take longer than its election timeout")
  void slowVotesMakePatient(@TempDir Path directory) {
    try (TestGroup group =
        TestGroup.withElectionTimeout(new RatisLogEngine(), directory, 3, Duration.ofMillis(50))
            .adaptingTimeouts(Patience.LONGEST)) {
      Duration delay = RatisProperties.REQUEST_TIMEOUT.minusMillis(120);
      assertThat(delay).isGreaterThan(group.settings(1).electionTimeoutMax());
      delayVotes(delay);

      var first = group.startAll().awaitLeader();
      group.submit(1);
      group.stop(first.id());
      var second = group.awaitLeader();
      group.submit(2);

      await().untilAsserted(() -> assertThat(second.ledger().ids()).containsExactly(1L, 2L));
    }
  }

  @Test
  @DisplayName("A steady group of the tests elects its leader although each vote takes 300 ms")
  void steadyGroupWaitsForVotes(@TempDir Path directory) {
    try (TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).steady()) {
      delayVotes(Duration.ofMillis(300));

      assertThat(group.startAll().awaitLeader(3).log().leads()).isTrue();
    }
  }

  private static void delayVotes(Duration delay) {
    CodeInjectionForTesting.put(
        VOTE,
        (_, _, _) -> {
          await().pollDelay(delay).until(() -> true);
          return true;
        });
  }

  @AfterEach
  void endDelays() {
    CodeInjectionForTesting.remove(VOTE);
  }
}
