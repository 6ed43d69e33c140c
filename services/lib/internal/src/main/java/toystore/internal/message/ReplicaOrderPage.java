package toystore.internal.message;

import java.util.List;
import toystore.internal.stored.order.LoggedOrder;

/**
 * A page of the orders that one replica stores.
 *
 * @param count the number of all its orders, including the archived ones
 * @param archived the number of its oldest orders that it has dropped because they are archived
 * @param page the requested orders among those that are not archived, sorted by number
 */
public record ReplicaOrderPage(long count, long archived, List<LoggedOrder> page) {
  public ReplicaOrderPage {
    page = List.copyOf(page);
  }
}
