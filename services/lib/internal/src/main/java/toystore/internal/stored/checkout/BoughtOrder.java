package toystore.internal.stored.checkout;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.OrdersSince;
import toystore.protocol.api.Added;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;

/**
 * An order with its customer, if it has one.
 *
 * @param uses the pools from which the order has taken units
 * @param paidBy only for an exchange, and beside {@code paid}: the label of the order
 * @param paid who took the total when the order was placed; null if the refund ignores this
 * @param unitCents the smallest unit of the leader's currency; null if that is a cent
 */
public record BoughtOrder(
    OrdersSince.Sale order,
    @Nullable String customer,
    @Added @Nullable List<PoolUse> uses,
    @Added @Nullable String paidBy,
    @Added @Nullable Paid paid,
    @Added @Nullable Integer unitCents) {

  public BoughtOrder(OrdersSince.Sale order, @Nullable String customer) {
    this(order, customer, null, null, null, null);
  }

  public BoughtOrder withLabel(@Nullable String label) {
    return paidWith(label, null);
  }

  public BoughtOrder paidWith(@Nullable String label, @Nullable Paid payment) {
    return new BoughtOrder(order, customer, uses, label, payment, unitCents);
  }

  public BoughtOrder inUnit(int cents) {
    return new BoughtOrder(order, customer, uses, paidBy, paid, cents == 1 ? null : cents);
  }

  /** The number of cents of which each part is a multiple when the store divides a sum. */
  public int unit() {
    return requireNonNullElse(unitCents, 1);
  }

  /** What this many tickets have taken of the product and of each pool. */
  public List<Basket.Line> unitsOf(int tickets) {
    List<Basket.Line> units = new ArrayList<>(List.of(new Basket.Line(order.name(), tickets)));
    if (uses != null) {
      uses.forEach(use -> units.add(new Basket.Line(use.name(), use.quantity() * tickets)));
    }
    return units;
  }
}
