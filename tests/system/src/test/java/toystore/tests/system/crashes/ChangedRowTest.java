package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.tests.support.disk.ChangedRows;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/** Changes rows that no running hash covers, in the files of stopped nodes (P4, P14). */
@LongSuite.Rescues
class ChangedRowTest {
  @Test
  @DisplayName("A start finds a changed row before the replica answers, and says what it has done")
  void startRebuildsTheFile() throws Exception {
    try (TestStore store = TestStore.start()) {
      long order = store.buy("Tux", 9);
      String cancellations = "/orders/" + order + "/cancellations";
      assertThat(store.post(cancellations, "{\"quantity\":7,\"restock\":true}").status())
          .isEqualTo(200);
      store.toyctl().succeeds("stop", TestStore.LEADER);
      ChangedRows.execute(
          store.data().resolve("order-3/orders"),
          "UPDATE journal_values SET number = 0 WHERE number = 7");

      assertThat(store.startNode(TestStore.LEADER).out()).contains("rebuilt its H2 file");

      await().until(() -> store.awaitLeader().equals(TestStore.LEADER));
      String url = store.frontEnd() + "/orders/" + order + "?view=full";
      TestStore.Answer shown = await().until(() -> store.get(url), read -> read.status() != 503);
      assertThat(shown.body()).contains("\"cancelled\":7");
      store.assertExact();
    }
  }

  @Test
  @DisplayName("verify finds damage in an old row that a start does not check")
  void verifyFindsAnOldRow() throws Exception {
    try (TestStore store = TestStore.start()) {
      store.toyctl().run("stop", "order-1");
      Path file = store.data().resolve("order-1/orders");
      // The next start computes the checksums of this large table anew.
      ChangedRows.execute(
          file,
          """
          INSERT INTO tombstones SELECT RANDOM_UUID(), 9000000000000, 0 FROM SYSTEM_RANGE(1, 50000);
          DELETE FROM row_checksums WHERE table_name = 'TOMBSTONES'
          """);
      store.startNode("order-1");
      assertThat(store.verify().exitCode()).isZero();
      store.toyctl().run("stop", "order-1");
      // A program that does not close the file leaves as little trace as a flipped bit.
      ChangedRows.execute(
          file,
          "DELETE FROM tombstones WHERE _ROWID_ = 35000; CHECKPOINT SYNC; SHUTDOWN IMMEDIATELY");
      assertThat(store.startNode("order-1").out()).doesNotContain("rebuilt");

      ToyctlProcess.Outcome verified = store.verify();

      assertThat(verified.exitCode()).isNotZero();
      assertThat(verified.out()).contains("diverged");
      assertThat(verified.err()).contains("order-1: the rows of the table tombstones do not match");
      await().until(() -> Files.exists(Path.of(file + ".damaged")));
      store.toyctl().run("stop", "order-1");
      assertThat(store.startNode("order-1").out()).contains("rebuilt its H2 file");
      store.assertExact();
    }
  }
}
