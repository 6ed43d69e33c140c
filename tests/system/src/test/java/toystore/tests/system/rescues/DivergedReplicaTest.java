package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.releases.RecordedStore;
import toystore.tests.system.releases.ReleaseFiles;
import toystore.tests.system.releases.ZipFiles;

/**
 * Repairs {@code diverged-1.1.0.zip}, a data directory of that release. Its catalog was restored
 * alone during a pause of a sale. Six checkouts then entered behind one that awaited the draw, that
 * one left, and {@code order-1} was restarted. So its record of the next draw counts no entries,
 * and that of the other replicas counts six.
 */
@LongSuite.Rescues
class DivergedReplicaTest {
  @Test
  @DisplayName(
      "A store in which 1.1.0 let a replica diverge opens, and the manual's steps repair it")
  void opensAndIsRepaired() throws IOException {
    try (TestStore store = TestStore.prepare()) {
      ZipFiles.unpack(ReleaseFiles.DIRECTORY.resolve("diverged-1.1.0.zip"), store.data());
      RecordedStore.adoptPorts(store);
      store.allowDivergence();
      store.toyctl().succeeds("up");
      await()
          .until(
              store::status,
              status ->
                  status.get("warnings").toString().contains("run 'toyctl heal order-1'")
                      && status.get("leader").asString().equals(TestStore.LEADER));
      assertThat(store.verify().json().get("replicas").findValuesAsString("result"))
          .containsExactlyInAnyOrder("diverged", "equal", "equal");

      store.toyctl().succeeds("heal", "order-1");

      store.assertExact();
      store.toyctl().succeeds("pool", "restock", "Hall", "6");
      await()
          .until(
              () -> store.get(store.frontEnd() + "/pools/Hall").json().at("/data/reserved").asInt(),
              reserved -> reserved == 6);
      store.assertExact();
    }
  }
}
