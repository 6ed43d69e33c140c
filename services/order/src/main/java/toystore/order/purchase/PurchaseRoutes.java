package toystore.order.purchase;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.RecentRefusals;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.FirstComparison;
import toystore.order.log.leader.OrderProposer;
import toystore.order.token.ClientKeys;
import toystore.replica.Replica;

/**
 * The order leader's endpoints for purchases, and for the catalog's questions about holds whose
 * outcome it has not learned.
 */
public record PurchaseRoutes(
    Replica<OrderLog> replica,
    ClientKeys keys,
    FirstComparison comparison,
    PurchaseService service,
    OrderProposer proposer) {
  public NodeRoutes addTo(NodeRoutes routes) {
    RecentRefusals<PurchaseRequest, PurchaseRequest.Answer> refusals =
        new RecentRefusals<>(
            KeyIds::ofPurchase,
            answer ->
                !(answer instanceof PurchaseRequest.Placed
                    || answer instanceof PurchaseRequest.Undecided),
            new PurchaseRequest.Undecided(RecentRefusals.IN_PROGRESS));
    return routes
        .serve(OrderCalls.PURCHASES, batch -> purchases(batch, refusals))
        .serve(OrderCalls.RESOLUTIONS, doubtful -> proposer.resolve(doubtful.holds()));
  }

  private PurchaseRequest.Answers purchases(
      PurchaseRequest.Batch batch, RecentRefusals<PurchaseRequest, PurchaseRequest.Answer> refusals)
      throws Exception {
    Deadline deadline = Deadline.in(Duration.ofMillis(batch.budgetMs()));
    comparison.await(deadline);
    return new PurchaseRequest.Answers(
        refusals.decide(batch.purchases(), open -> keys.buy(open, service, deadline)).stream()
            .map(this::unlessBoughtByCustomer)
            .toList());
  }

  /**
   * Turns an answer that reports an already existing order into {@code OrderIdReused} if that order
   * has a customer. The purchases on this route have no customer, so they cannot be retries of the
   * request that placed such an order. The client has reused its idempotency key for a different
   * request.
   */
  private PurchaseRequest.Answer unlessBoughtByCustomer(PurchaseRequest.Answer answer) {
    return answer instanceof PurchaseRequest.Placed placed
            && placed.replayed()
            && hasCustomer(replica.state().journal().placing(placed.number()))
        ? new PurchaseRequest.OrderIdReused(placed.number())
        : answer;
  }

  private static boolean hasCustomer(@Nullable JournalRecord placing) {
    return placing != null
        && placing.entry() instanceof CheckoutEntry change
        && change.checkout().customer() != null;
  }
}
