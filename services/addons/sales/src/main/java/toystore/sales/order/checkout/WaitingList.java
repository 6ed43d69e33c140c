package toystore.sales.order.checkout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.CheckoutRow;

/** Reads the checkouts that wait in queues, on one replica. */
public interface WaitingList {

  /**
   * Returns the numbers of up to {@code limit} waiting checkouts that are above {@code number}, in
   * the order in which the checkouts joined their queues.
   */
  List<Long> after(long number, int limit);

  /**
   * Returns the number of checkouts ahead of this one in its queue. Returns null if the checkout is
   * not waiting, or has no position yet because the queue's random order has not been drawn.
   */
  @Nullable Long ahead(CheckoutRow checkout);
}
