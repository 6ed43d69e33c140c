package toystore.protocol.checkout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.PoolUse;
import toystore.protocol.codec.Added;
import toystore.protocol.message.OrdersSince;

/**
 * An order with its customer, if it has one.
 *
 * @param uses the pools from which the order has taken units
 */
public record BoughtOrder(
    OrdersSince.Sale order, @Nullable String customer, @Added @Nullable List<PoolUse> uses) {

  public BoughtOrder(OrdersSince.Sale order, @Nullable String customer) {
    this(order, customer, null);
  }
}
