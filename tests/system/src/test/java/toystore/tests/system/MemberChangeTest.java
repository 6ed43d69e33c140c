package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Order replicas are added to a store and removed from it while clients buy. */
@Tag("slow")
class MemberChangeTest {
  private static final List<String> PRODUCTS = List.of("Tux", "Fox", "Lego");

  private static void awaitLeader(TestStore store, String name) {
    Awaitility.await(name + " leads")
        .atMost(Duration.ofSeconds(60))
        .until(() -> name.equals(store.awaitLeader()));
  }

  private static String members(TestStore store) {
    return store.toyctl().run("member", "list").succeeded().out();
  }

  @Test
  @DisplayName("Clients do not notice that replicas are added and removed, and no order is lost")
  void clientsDoNotNoticeTheChange() throws InterruptedException {
    changeMembers("builtin");
  }

  @Test
  @Tag("long")
  @DisplayName("With the engine Apache Ratis, clients do not notice the change either")
  void clientsDoNotNoticeTheChangeWithRatis() throws InterruptedException {
    changeMembers("ratis");
  }

  private static void changeMembers(String engine) throws InterruptedException {
    try (TestStore store =
            TestStore.startWithSettings(
                TestStore.engineSetting(engine) + "cache: {size: 2}",
                PRODUCTS.toArray(String[]::new));
        Buyers buyers = new Buyers(store, PRODUCTS, 4, Duration.ofMillis(20))) {
      buyers.awaitMore(20, "before the change");

      assertThat(store.toyctl().run("member", "add", "order-4").succeeded().out())
          .contains("order-1, order-2, order-3, order-4");
      store.toyctl().run("member", "add", "order-5").succeeded();
      awaitLeader(store, "order-5");
      buyers.awaitMore(20, "the new replica leads");
      assertThat(members(store)).containsPattern("order-5 +5 .* voting +ready, leads");

      store.toyctl().run("member", "remove", "order-1").succeeded();
      store.toyctl().run("member", "remove", "order-5").succeeded();
      awaitLeader(store, "order-4");
      buyers.awaitMore(20, "two replicas were removed");
      assertThat(store.data().resolve("order-5")).doesNotExist();
      assertThat(members(store)).doesNotContain("order-1", "order-5");

      Map<Long, String> orders = buyers.finish();
      store.assertExact();
      store.down();
      store.toyctl().run("up", "--skip-cache").succeeded();
      store.assertExact();
      assertThat(store.status("order-4").get("orders").asInt()).isEqualTo(orders.size());
      assertThat(members(store)).doesNotContain("order-1", "order-5");
    }
  }
}
