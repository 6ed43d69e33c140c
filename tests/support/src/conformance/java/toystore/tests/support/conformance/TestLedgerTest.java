package toystore.tests.support.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.LogPosition;

/** Ratis applies entries during and after an install that contains them. */
class TestLedgerTest {
  @TempDir Path directory;

  private TestLedger open(String name, TestLedger.PeerLedgers peers) {
    return new TestLedger(
        directory.resolve(name),
        peers,
        e -> {
          throw new AssertionError(e);
        });
  }

  private static void apply(TestLedger ledger, int... indexes) {
    for (int index : indexes) {
      var _ = ledger.apply(new LogPosition(1, index), TestLedger.command(index, 0));
    }
  }

  @Test
  @DisplayName("An entry that is both applied and installed takes effect once")
  void overlappingEntriesTakeEffectOnce() throws IOException {
    CompletableFuture<TestLedger> installing = new CompletableFuture<>();
    try (TestLedger leader = open("leader", _ -> installing.join());
        TestLedger follower =
            open(
                "follower",
                _ -> {
                  apply(installing.join(), 0);
                  return leader;
                })) {
      apply(leader, 0, 1, 2);
      installing.complete(follower);

      var _ = follower.install("leader");
      apply(follower, 1);
      follower.skip(new LogPosition(1, 2));
      apply(follower, 3);

      assertThat(TestGroup.get(follower.persist()).index()).isEqualTo(3);
      assertThat(follower.ids()).containsExactly(0L, 1L, 2L, 3L).isEqualTo(follower.written());
    }
  }
}
