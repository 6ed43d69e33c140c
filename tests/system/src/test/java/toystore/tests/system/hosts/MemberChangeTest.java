package toystore.tests.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.tests.system.TestStore;

/** Replicas are added to a store and removed from it while clients buy. */
@LongSuite.Members
@Isolated("seven nodes need both cores")
class MemberChangeTest {
  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");

  private static void awaitLeader(TestStore store, String name) {
    await(name + " leads")
        .atMost(Duration.ofMinutes(2))
        .until(() -> name.equals(store.awaitLeader()));
  }

  private static String members(TestStore store) {
    return store.toyctl().succeeds("member", "list").out();
  }

  @Test
  @DisplayName("Clients do not notice that replicas are added and removed, and no order is lost")
  void clientsDoNotNoticeTheChange() throws InterruptedException {
    changeMembers("builtin");
  }

  @Test
  @DisplayName("With the engine Apache Ratis, clients do not notice the change either")
  void clientsDoNotNoticeTheChangeWithRatis() throws InterruptedException {
    changeMembers("ratis");
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @DisplayName("The catalog grows to three replicas while clients buy, and outlives its first one")
  void catalogGrows(String engine) throws InterruptedException {
    try (TestStore store = TestStore.startWithSettings(TestStore.engineSetting(engine), "Tux");
        Buyers buyers = new Buyers(store, List.of("Tux"), 2, Duration.ofMillis(100))) {
      buyers.awaitMore(20, "before the change");
      var _ = buyers.takeSlowest();
      assertThat(store.toyctl().run("member", "replace", "127.0.0.1", "127.0.0.2").err())
          .contains("toyctl member add catalog-2");

      store.toyctl().succeeds("member", "add", "catalog-2");
      assertThat(store.toyctl().succeeds("member", "add", "catalog-3").out())
          .contains("the catalog replicas are now catalog, catalog-2, catalog-3");
      buyers.awaitMore(20, "with three replicas");
      System.out.println("the longest wait was " + buyers.takeSlowest().toMillis() + " ms");

      store.toyctl().succeeds("restart", "--rolling", "catalog", "catalog-2", "catalog-3");
      buyers.awaitMore(20, "after a rolling restart");

      store.kill("catalog");
      buyers.awaitMore(20, "without the first replica");
      store.startNode("catalog");
      store.toyctl().succeeds("member", "remove", "catalog-3");
      buyers.awaitMore(20, "after the removal of the leader");
      var _ = buyers.finish();

      assertThat(store.toyctl().run("member", "add", "catalog-3").err())
          .contains("toyctl member add catalog-4");
      assertThat(store.toyctl().succeeds("member", "list", "--catalog").out())
          .containsPattern("catalog-2 .* voting")
          .doesNotContain("catalog-3");
      store.assertExact();
    }
  }

  private static void changeMembers(String engine) throws InterruptedException {
    try (TestStore store =
            TestStore.startWithSettings(
                TestStore.engineSetting(engine) + "cache: {size: 2}",
                PRODUCTS.toArray(String[]::new));
        Buyers buyers = new Buyers(store, PRODUCTS, 4, Duration.ofMillis(20))) {
      buyers.awaitMore(20, "before the change");

      assertThat(store.toyctl().succeeds("member", "add", "order-4").out())
          .contains("order-1, order-2, order-3, order-4");
      store.toyctl().succeeds("member", "add", "order-5");
      awaitLeader(store, "order-5");
      buyers.awaitMore(20, "the new replica leads");
      await()
          .untilAsserted(() ->
              assertThat(members(store)).containsPattern("order-5 +5 .* voting +ready, leads"));

      store.toyctl().succeeds("member", "remove", "order-1");
      store.toyctl().succeeds("member", "remove", "order-5");
      awaitLeader(store, "order-4");
      buyers.awaitMore(20, "two replicas were removed");
      assertThat(store.data().resolve("order-5")).doesNotExist();
      assertThat(members(store)).doesNotContain("order-1", "order-5");

      store.toyctl().succeeds("restart", "--rolling", "order-2", "order-3", "order-4");
      store.toyctl().succeeds("restart", store.awaitLeader());
      buyers.awaitMore(20, "after a rolling restart, and a restart of the leader");

      Map<Long, String> orders = buyers.finish();
      store.assertExact();
      store.down();
      store.toyctl().succeeds("up", "--skip-cache");
      store.assertExact();
      assertThat(store.status("order-4").get("orders").asInt()).isEqualTo(orders.size());
      assertThat(members(store)).doesNotContain("order-1", "order-5");
    }
  }
}
