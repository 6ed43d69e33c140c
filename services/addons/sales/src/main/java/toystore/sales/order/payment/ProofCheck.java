package toystore.sales.order.payment;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.order.log.leader.OrderProposer;
import toystore.order.log.table.OrderLookup;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Refusal;
import toystore.protocol.message.OrderProof;
import toystore.protocol.message.PlacedOrder;

/**
 * Checks the proofs of a message before the leader looks at its requests or their keys. Only a
 * restore can give a number to another order, and it restarts this process. So the result holds
 * until the message is executed, and the log needs no proof.
 */
public record ProofCheck(OrderLookup orders, OrderProposer proposer, Duration timeout) {
  /**
   * Requires that each order is the one that its proof means.
   *
   * @throws ApiException with status 409 otherwise
   */
  public void require(@Nullable List<OrderProof> proofs) throws Exception {
    for (OrderProof proof : requireNonNullElse(proofs, List.<OrderProof>of())) {
      PlacedOrder order = orders.keptOrArchived(proof.order());
      if (order == null) {
        // A deposed leader lacks the newest orders.
        proposer.awaitEarlierEntries(timeout);
        order = orders.keptOrArchived(proof.order());
      }
      if (order == null) {
        throw wrongOrder(proof, "the store has no order " + proof.order());
      }
      if (!order.proof().equals(proof.text())) {
        throw wrongOrder(
            proof, "order " + proof.order() + " is not the order of this " + ApiPaths.ORDER_PROOF);
      }
    }
  }

  private static ApiException wrongOrder(OrderProof proof, String what) {
    String message =
        what
            + ", so nothing was changed; the number is wrong, or a restore has lost the order."
            + " Look for the sale by its customer or reference";
    return ApiException.refused(
        new ApiProblem(409, message, Long.toString(proof.order()), null),
        new Refusal(Refusal.Reason.WRONG_ORDER));
  }
}
