package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert;
import toystore.client.Sales;
import toystore.client.StoreAccess;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Product;

/**
 * A program that uses only what the Java client of ad13d045 has. {@link PoolUpgrade} links it with
 * the client of a release, and runs it against a store with pools, sale times, a queue, admissions
 * and amounts.
 */
public final class ReleasedShop {
  private ReleasedShop() {}

  public static void run(String frontEnd, Path authority, String secret)
      throws IOException, InterruptedException {
    try (ToyStore store =
        new ToyStore(
            List.of(frontEnd), Duration.ofMinutes(1), new StoreAccess(authority, secret))) {
      Sales sales = store.sales();
      assertThat(store.products())
          .map(Product::name)
          .contains("Adult", "Seat")
          .doesNotContain("Hall");
      assertThat(sales.products()).hasSameSizeAs(store.products());
      assertThat(sales.product("Family").quantity()).isEqualTo(2);

      long order = sales.buy("Adult", 1, "bob", "released purchase").orderNumber();
      assertThat(sales.cancel(order, 1, true, null, "released refund").remaining()).isZero();
      Checkout reserved = sales.create(basket("Adult"), "released cart");
      assertThat(sales.confirm(reserved.id(), true).state()).isEqualTo(Checkout.State.CONFIRMED);
      assertConflict(() -> store.buy("Later", 1));
      assertConflict(() -> sales.create(basket("Over"), "released closed"));
      assertConflict(() -> sales.create(basket("Seat"), "released queue"));

      assertThat(sales.checkouts("last", null, null, null, 9).items()).isEmpty();
      assertThat(sales.checkouts("next", null, null, null, 9).items())
          .map(Checkout::state)
          .containsExactly(Checkout.State.RESERVED);
      Set<String> types = new HashSet<>();
      for (var page = sales.events(null, 1_000);
          !page.isEmpty();
          page = sales.events(page.getLast().id(), 1_000)) {
        page.forEach(event -> types.add(event.type()));
        // The buyers of the test may still add events.
        if (page.stream().anyMatch(event -> event.data().toString().contains(reserved.id()))) {
          break;
        }
      }
      assertThat(types)
          .contains("checkout.reserved", "order.cancelled")
          .doesNotContain("checkout.waiting", "pool.drawn", "order.refunded")
          .noneMatch(type -> type.startsWith("ticket."));
    }
  }

  private static Basket basket(String name) {
    return Basket.of(new Basket.Line(name, 1)).forCustomer("bob");
  }

  private static void assertConflict(ThrowableAssert.ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.status()).isEqualTo(409));
  }
}
