package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.client.Health;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.stored.catalog.Unlimited;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.RestockPolicy;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** A Java shop sets its sale up in a real store. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class TypedChangesTest {
  private static final Price PRICE = Price.of("12.50");
  private static final String OPENS = "2999-01-01T10:00:00Z";
  private static final String STARTS = "2999-02-01T20:00:00Z";
  private static final String CLOSES = "2999-02-01T21:00:00Z";

  @AutoClose private ToyStore store;

  @BeforeEach
  void connect(TestStore running) {
    store = ToyStore.connect(running.frontEnd());
  }

  private Product product(String name) throws InterruptedException {
    return store.product(name).orElseThrow();
  }

  @Test
  @DisplayName("Each field arrives, and can be removed again")
  void setsAndRemovesFields() throws Exception {
    List<ChangedProduct> changed =
        store.change(
            ProductChange.addPool("Typed hall", 100)
                .withQueue(true)
                .withPace(60)
                .withLimit(6)
                .openingAt(Instant.parse(OPENS))
                .startingAt(Instant.parse(STARTS))
                .closingAt(Instant.parse(CLOSES)),
            ProductChange.addPool("Typed box", 10).withPartOf("Typed hall").withDoor(true),
            ProductChange.add("Typed seat", PRICE, ProductChange.UNLIMITED)
                .withUses(List.of(new PoolUse("Typed hall", 2)))
                .withTitle("Two seats")
                .withGroup("Typed show")
                .withListed(false));

    assertThat(changed)
        .extracting(ChangedProduct::name, ChangedProduct::quantity, ChangedProduct::pool)
        .containsExactlyInAnyOrder(
            tuple("Typed hall", 100L, true),
            tuple("Typed box", 10L, true),
            tuple("Typed seat", 50L, false));
    assertThat(store.sales().pool("Typed hall"))
        .extracting("queue", "pace", "limit", "opensAt", "startsAt", "closesAt")
        .containsExactly(true, 60, 6L, OPENS, STARTS, CLOSES);
    assertThat(store.sales().pool("Typed box"))
        .extracting("partOf", "door")
        .containsExactly("Typed hall", true);
    assertThat(product("Typed seat"))
        .extracting("price", "ownQuantity", "title", "group", "listed")
        .containsExactly(PRICE, Unlimited.UNITS, "Two seats", "Typed show", false);

    store.change(
        ProductChange.retire("Typed box"),
        ProductChange.set("Typed hall").withoutOpening().withoutStart().withoutClose(),
        ProductChange.set("Typed seat").withTitle(""));

    assertThat(store.sales().pool("Typed hall"))
        .extracting("opensAt", "startsAt", "closesAt", "pace")
        .containsExactly(null, null, null, 60);
    assertThat(product("Typed seat").title()).isNull();
  }

  @Test
  @DisplayName("Each action changes the stock, and a key makes it happen once")
  void changesStockOnce() throws Exception {
    String name = "Typed mug";
    store.change(ProductChange.add(name, PRICE, 5).withRestock(RestockPolicy.AUTO));
    List<ProductChange> delivery =
        List.of(
            ProductChange.restock(name, 10),
            ProductChange.adjust(name, -1).withReason("broken"),
            ProductChange.price(name, Price.of("3")));
    store.change(delivery, "typed-delivery");
    store.change(delivery, "typed-delivery");
    Product counted = product(name);
    assertThat(counted)
        .extracting("quantity", "price", "restock")
        .containsExactly(14L, new Price(300), RestockPolicy.AUTO);

    assertThat(store.change(ProductChange.count(name, 7, counted.version())))
        .extracting(ChangedProduct::quantity)
        .containsExactly(7L);
    assertThat(reasonAgainst(ProductChange.count(name, 9, counted.version())))
        .isEqualTo(Refusal.Reason.VERSION_CHANGED);
    assertThat(store.change(ProductChange.retire(name)).getFirst().retired()).isTrue();
  }

  @Test
  @DisplayName("A set-up that can oversell needs the shop's consent")
  void riskNeedsConsent() throws Exception {
    store.change(
        ProductChange.addPool("Typed lawn", 10),
        ProductChange.add("Typed entry", PRICE, 10).withPools("Typed lawn"));
    store.buy("Typed entry", 1);
    ProductChange leaving = ProductChange.set("Typed entry").withPools();

    assertThat(reasonAgainst(leaving)).isEqualTo(Refusal.Reason.WOULD_OVERSELL);
    store.change(leaving.allowingOversell());
    assertThat(product("Typed entry").uses()).isEmpty();
  }

  @Test
  @DisplayName("A refusal has the id that the shop has given its request")
  void refusalHasTheShopsId() {
    ToyStore traced = store.withHeaders(() -> Map.of("X-Request-Id", "cart-7"));
    StoreException refused =
        catchThrowableOfType(
            StoreException.class, () -> traced.change(ProductChange.retire("Tux").withPace(1)));

    assertThat(refused).hasMessageContaining("retire has an unknown field");
    assertThat(refused.requestId()).isEqualTo("cart-7");
  }

  @Test
  @DisplayName("A store that sells says so")
  void isHealthy() {
    await().untilAsserted(() -> assertThat(store.health()).isEqualTo(new Health(true, null)));
  }

  private Object reasonAgainst(ProductChange change) {
    Refusal refusal =
        catchThrowableOfType(StoreException.class, () -> store.change(change)).refusal();
    return refusal == null ? "no reason" : refusal.reason();
  }
}
