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
   * Returns whether a request for units must be decided by {@link #decide}. That is the case if the
   * request is willing to wait in a queue, or if waiting checkouts may have priority over it.
   */
  boolean appliesTo(CheckoutAttempt attempt);

  /**
   * Decides these requests, and stores the answer in each attempt. Before it refuses a request, it
   * waits until every log entry that was proposed earlier is either applied or can never be
   * applied. Otherwise an earlier attempt of the request could still succeed after the refusal.
   */
  void decide(List<CheckoutAttempt> attempts, Deadline deadline) throws Exception;

  /**
   * Reports that the leader's copy of the catalog is stale. The caller has noticed this because
   * {@link #appliesTo} returned false for a request, but the catalog then answered that one of the
   * request's pools has a queue.
   */
  void markStale();
}
