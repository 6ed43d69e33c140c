package toystore.protocol.sale;

import org.jspecify.annotations.Nullable;
import toystore.protocol.message.OrdersSince;

/** An order with its customer, if it has one. */
public record BoughtOrder(OrdersSince.Sale order, @Nullable String customer) {}
