package toystore.sales.order.checkout;

import java.util.List;
import toystore.internal.time.Deadline;
import toystore.protocol.api.PoolUse;

/** The operations of the pools' queues that the order leader needs to decide checkouts. */
public interface Queues {

  /**
   * Returns the pools that a product uses, according to the leader's copy of the catalog, which may
   * be stale.
   */
  List<PoolUse> uses(String product);

  /**
   * Returns whether a request for units must go to {@link #decide}, because it is willing to wait,
   * or because a queue may have priority over it.
   */
  boolean appliesTo(CheckoutAttempt attempt);

  /**
   * Decides these requests, and stores the answer in each attempt. A request is refused only after
   * all earlier log entries have their outcome.
   */
  void decide(List<CheckoutAttempt> attempts, Deadline deadline) throws Exception;

  /**
   * Reports that the leader's copy of the catalog is stale: the catalog has found a queue for a
   * request for which {@link #appliesTo} returned false.
   */
  void markStale();
}
