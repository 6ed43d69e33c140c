package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.client.ToyStore;
import toystore.lab.recorded.RecordedCase;
import toystore.tests.system.TestStore;
import toystore.tests.system.UsedTickets;
import toystore.tests.system.api.MetricsTest;
import toystore.tests.system.api.RecordedCasesTest;

/** A store whose replicas use Apache Ratis. */
@Order(4)
@Tag("slow")
class RatisStoreTest {
  @AutoClose private static TestStore store;

  @BeforeAll
  static void start() {
    store = TestStore.startOnEngine("ratis");
  }

  @Test
  @DisplayName(
      "A purchase and its tickets reach all replicas, and the store has the documented metrics")
  void purchaseIsReplicatedAndMeasured() throws Exception {
    long number = store.buy("Lego", 2);

    assertThat(store.get(store.frontEnd() + "/orders/" + number).json().get("data"))
        .hasToString("{\"number\":" + number + ",\"name\":\"Lego\",\"quantity\":2}");
    try (ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1))) {
      UsedTickets.of(client.sales(), number).assertKept();
    }
    store.assertExact();
    MetricsTest.assertDocumented(store);
    MetricsTest.awaitMeasurementsOfTheLog(store);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("toystore.tests.system.api.RecordedCasesTest#cases")
  @DisplayName("The store behaves like the reference system")
  void behavesLikeTheReferenceSystem(RecordedCase recorded)
      throws IOException, InterruptedException {
    RecordedCasesTest.run(recorded, store);
  }
}
