package toystore.toyctl.cluster.replicas;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.ReplicaOrderPage;
import toystore.internal.stored.order.LoggedOrder;

/**
 * The orders that one replica stores.
 *
 * @param whyFromFile why the orders were read directly from the replica's H2 file, such as "does
 *     not run"; null if the replica has answered
 */
public record ReplicaOrders(String replica, ReplicaOrderPage orders, @Nullable String whyFromFile) {
  /**
   * Returns the order with this number, or null if it is not in the page of orders that was read.
   * The order numbers in a page are consecutive.
   */
  @Nullable LoggedOrder order(long number) {
    if (orders.page().isEmpty()) {
      return null;
    }
    long index = number - orders.page().getFirst().number();
    return index >= 0 && index < orders.page().size() ? orders.page().get((int) index) : null;
  }

  /** Returns a summary such as "order-2 does not run, and its H2 file has 2 orders". */
  public String summary() {
    long count = orders.count();
    return replica
        + (whyFromFile == null ? " has " : " " + whyFromFile + ", and its H2 file has ")
        + (count == 0 ? "no orders" : count == 1 ? "1 order" : count + " orders")
        + (orders.archived() == 0 ? "" : " (" + orders.archived() + " archived)");
  }
}
