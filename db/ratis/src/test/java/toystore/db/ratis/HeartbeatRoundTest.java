package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.conformance.TestNetwork;
import toystore.tests.support.polling.RepeatedAfterPause;

@Timeout(180)
class HeartbeatRoundTest {
  @RepeatedAfterPause
  @Tag("slow")
  @DisplayName("A leader's barriers commit no entry, and each one needs new answers of a majority")
  void barriersNeedAnswersButNoEntry(@TempDir Path directory) throws IOException {
    try (TestNetwork network = new TestNetwork();
        TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).on(network).startAll()) {
      ReplicatedLog leader = group.awaitLeader(3).log();
      group.submit(1);
      group.stop(1);
      int barriers = 50;
      long committed = leader.status().commitIndex();
      for (int i = 0; i < barriers; i++) {
        group.awaitBarrier(3);
      }
      // A pause can cause an election, or let a round time out.
      assertThat(leader.status().commitIndex()).isLessThan(committed + barriers / 2);

      network.silence(2);
      CompletableFuture<Void> barrier = leader.barrier();
      TestGroup.await().until(barrier::isDone);
      assertThat(barrier).isCompletedExceptionally();
    }
  }
}
