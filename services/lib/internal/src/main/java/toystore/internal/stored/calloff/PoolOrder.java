package toystore.internal.stored.calloff;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.text.ProductName;

/**
 * An order that is affected by a call-off, with the facts that the leader has looked up for its
 * refund.
 *
 * @param paidBy the label with which staff took the payment, such as "cash"; null if the buyer paid
 *     the shop
 * @param evenings the pool that is called off, and the other evenings from which the order took
 *     seats
 */
public record PoolOrder(BoughtOrder bought, @Nullable String paidBy, List<Evening> evenings) {
  /**
   * An evening of the order.
   *
   * @param calledOff whether the catalog has marked the evening as called off
   * @param shares the names of the evening's shares from which the order took seats
   */
  public record Evening(String name, boolean calledOff, List<String> shares) {}

  public long number() {
    return bought.order().number();
  }

  public String product() {
    return ProductName.canonical(bought.order().name());
  }

  /**
   * Returns the size with which this order counts against the {@link ByteBudget} of a batch of
   * orders. The size grows with the number of tickets, so that the budget also limits the time for
   * a batch. A replica must read the tickets to refund the order, and purchases wait meanwhile.
   */
  public int bytes() {
    return 5 * ByteBudget.FIXED
        + 5 * bought.order().quantity()
        + requireNonNull(bought.uses()).stream()
            .mapToInt(use -> 2 * ByteBudget.of(use.name()))
            .sum();
  }
}
