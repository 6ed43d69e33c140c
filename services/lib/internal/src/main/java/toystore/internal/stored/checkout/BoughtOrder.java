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
 * An order with the facts about its sale that a cancellation needs.
 *
 * @param customer the customer, or null if the order has none
 * @param uses the pools from which the order has taken units
 * @param paidBy the order's payment label, such as "cash" ({@link PaidBy}). The leader fills it in
 *     only for an exchange, or if it also fills in {@code paid}
 * @param paid the order's original total, split into what the shop took, what staff took, and what
 *     was free. If it is null, the store does not split the refund in this way
 * @param unitCents the smallest unit of the currency that is configured on the leader, in cents;
 *     null if that unit is one cent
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

  public BoughtOrder withCurrencyUnit(int cents) {
    return new BoughtOrder(order, customer, uses, paidBy, paid, cents == 1 ? null : cents);
  }

  /**
   * Returns the smallest unit of the currency, in cents. When the store divides an amount, each
   * part is a multiple of this unit.
   */
  public int currencyUnit() {
    return requireNonNullElse(unitCents, 1);
  }

  /**
   * Returns the stock that a given number of this order's tickets have taken: one line for the
   * product, and one line for each pool.
   */
  public List<Basket.Line> unitsOf(int tickets) {
    List<Basket.Line> units = new ArrayList<>(List.of(new Basket.Line(order.name(), tickets)));
    if (uses != null) {
      uses.forEach(use -> units.add(new Basket.Line(use.name(), use.quantity() * tickets)));
    }
    return units;
  }
}
