package toystore.sales.order.checkout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.step.BasketHold;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;

/**
 * Adds <em>claims</em> to the holds of one batch. A claim tells the catalog how many units of a
 * product or pool the customer already has, and how many the customer's earlier baskets in the
 * batch want. The catalog needs this to check the limits per customer: only the catalog stores the
 * limits, and only the journal stores the customer's units.
 *
 * <p>The replicas check the limits again when they apply the log entry, because another batch can
 * overtake this one.
 */
final class CustomerClaims {
  private record Customer(ToLongFunction<String> owned, Map<String, Long> pending) {}

  private final CheckoutBook book;
  private final Function<String, List<PoolUse>> uses;
  private final Map<String, Customer> customers = new HashMap<>();

  /**
   * Limits the size of the claims for pools, so that the call to the catalog fits into one message.
   * If a claim is left out, the replicas still check that pool's limit when they apply the log
   * entry.
   */
  private final ByteBudget poolBytes = new ByteBudget();

  CustomerClaims(CheckoutBook book, Function<String, List<PoolUse>> uses) {
    this.uses = uses;
    this.book = book;
  }

  /**
   * Returns the hold with the claims of the customer {@code name} added. Call it for the holds in
   * the order of the batch.
   */
  BasketHold addTo(BasketHold hold, @Nullable String name) {
    if (name == null) {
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
    List<BasketHold.PoolClaim> pools = poolClaims(hold, customer);
    return hold.withClaims(claims, pools.isEmpty() ? null : pools);
  }

  private List<BasketHold.PoolClaim> poolClaims(BasketHold hold, Customer customer) {
    Map<String, Long> wanted = new LinkedHashMap<>();
    for (Basket.Line line : hold.lines()) {
      uses.apply(line.name())
          .forEach(
              use -> wanted.merge(use.name(), (long) use.quantity() * line.quantity(), Long::sum));
    }
    List<BasketHold.PoolClaim> claims = new ArrayList<>();
    if (wanted.size() <= PoolShare.MAX_POOLS) {
      wanted.forEach((pool, units) -> {
        long owned = customer.owned().applyAsLong(pool);
        long pending = customer.pending().merge(pool, units, Long::sum) - units;
        if ((owned != 0 || pending != 0) && poolBytes.tryAdd(2 * ByteBudget.of(pool))) {
          claims.add(new BasketHold.PoolClaim(pool, owned, pending));
        }
      });
    }
    return claims;
  }
}
