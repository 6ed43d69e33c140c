package toystore.order.checkout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Basket;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.sale.BasketHold;

/**
 * Tells the catalog what the customers of one batch have and want. Only the catalog knows the
 * limits, and only the journal knows the units. The log checks limits again, because another batch
 * can overtake this one.
 */
final class CustomerClaims {
  private record Customer(ToLongFunction<String> owned, Map<String, Long> pending) {}

  private final SaleBook book;
  private final Map<String, Customer> customers = new HashMap<>();

  CustomerClaims(SaleBook book) {
    this.book = book;
  }

  /** Returns the next hold of the batch with its claims, if all replicas can read them. */
  BasketHold addTo(BasketHold hold, @Nullable String name) {
    if (name == null || book.journal().level() < FeatureLevel.HELD_STOCK) {
      return hold;
    }
    Customer customer =
        customers.computeIfAbsent(
            name, _ -> new Customer(new CustomerUnits(book, name).read(), new HashMap<>()));
    List<BasketHold.Claim> claims = new ArrayList<>();
    for (int i = 0; i < hold.lines().size(); i++) {
      Basket.Line line = hold.lines().get(i);
      long owned = customer.owned().applyAsLong(line.name());
      long pending = customer.pending().getOrDefault(line.name(), 0L);
      customer.pending().put(line.name(), pending + line.quantity());
      if (owned != 0 || pending != 0) {
        claims.add(new BasketHold.Claim(i, owned, pending));
      }
    }
    return new BasketHold(
        hold.holdId(), hold.keyId(), hold.lines(), true, hold.expectedCents(), claims);
  }
}
