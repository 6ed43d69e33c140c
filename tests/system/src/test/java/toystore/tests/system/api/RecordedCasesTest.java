package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.lab.recorded.CaseClient;
import toystore.lab.recorded.RecordedCase;
import toystore.settings.StoreConfig;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/**
 * The test cases of the reference system, whose behaviour this store reproduces. {@code
 * FiveTerminalsTest} covers the 19th case, missed orders, and {@code RatisStoreTest} the other
 * engine.
 */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
public class RecordedCasesTest {
  static List<RecordedCase> cases() {
    return RecordedCase.all();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  @DisplayName("The store behaves like the reference system")
  void behavesLikeTheReferenceSystem(RecordedCase recorded, TestStore store)
      throws IOException, InterruptedException {
    run(recorded, store);
  }

  public static void run(RecordedCase recorded, TestStore store)
      throws IOException, InterruptedException {
    try (ApiHttpClient http = new ApiHttpClient()) {
      recorded.run(new CaseClient(http, settings(store)));
    }
  }

  private static StoreConfig settings(TestStore store) {
    return StoreConfig.load(null).withPortBase(store.portBase());
  }

  @Test
  @DisplayName("A purchase whose order id is in the log returns that order")
  void repeatedOrderIdReturnsTheSameOrder(TestStore store)
      throws IOException, InterruptedException {
    PurchaseRequest purchase = new PurchaseRequest(UUID.randomUUID(), "Fox", 1);

    PurchaseRequest.Answer first = buy(store, purchase);
    PurchaseRequest.Answer again = buy(store, purchase);

    assertThat(first)
        .isInstanceOfSatisfying(
            PurchaseRequest.Placed.class,
            placed -> {
              assertThat(again)
                  .isEqualTo(
                      new PurchaseRequest.Placed(
                          placed.number(), placed.productVersion(), true, placed.proof()));
            });
  }

  private static PurchaseRequest.Answer buy(TestStore store, PurchaseRequest purchase)
      throws IOException, InterruptedException {
    StoreConfig settings = settings(store);
    try (ApiHttpClient http = new ApiHttpClient()) {
      return new CaseClient(http, settings)
          .call(
              settings.node(TestStore.LEADER),
              OrderCalls.PURCHASES.with(new PurchaseRequest.Batch(5_000, List.of(purchase))))
          .answers()
          .getFirst();
    }
  }
}
