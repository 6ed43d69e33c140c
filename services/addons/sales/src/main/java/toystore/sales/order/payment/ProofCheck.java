package toystore.sales.order.payment;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.order.PlacedOrder;
import toystore.node.rpc.RecentRefusals;
import toystore.order.journal.JournalBook;
import toystore.order.log.leader.OrderProposer;
import toystore.order.log.table.OrderLookup;
import toystore.protocol.api.Refusal;

/**
 * Checks the proofs of a message before the leader looks at its requests or their keys. Only a
 * restore can give a number to another order, and it restarts this process. So the result holds
 * until the message is executed, and the log needs no proof.
 */
public record ProofCheck(
    OrderLookup orders, JournalBook journal, OrderProposer proposer, Duration timeout) {
  /** A write that names an order by its number. */
  public record Write(long order, UUID keyId) {}

  /**
   * Checks a batch, and decides those of its requests that lack no proof.
   *
   * @param write returns null for a request that names no order
   * @param refusal makes the answer to a request that lacks its proof
   */
  public <R, A> List<A> decide(
      List<R> requests,
      @Nullable List<OrderProof> proofs,
      Function<R, @Nullable Write> write,
      Function<ApiProblem, A> refusal,
      RecentRefusals.Decision<R, A> service)
      throws Exception {
    require(proofs);
    Map<R, A> refused = new HashMap<>();
    Map<Long, Integer> unused = new HashMap<>();
    requireNonNullElse(proofs, List.<OrderProof>of())
        .forEach(proof -> unused.merge(proof.order(), 1, Integer::sum));
    for (R request : requests) {
      Write named = write.apply(request);
      if (named == null) {
        continue;
      }
      if (!unused.containsKey(named.order())) {
        if (needsProof(named)) {
          refused.put(request, refusal.apply(missing(named)));
        }
      } else if (unused.merge(named.order(), -1, Integer::sum) < 0) {
        // The batch does not say whose proof it has. After this status, the front end divides it.
        throw new ApiException(409, "writes to one order came with and without its proof");
      }
    }
    if (refused.isEmpty()) {
      return service.decide(requests);
    }
    List<R> open = requests.stream().filter(request -> !refused.containsKey(request)).toList();
    Iterator<A> decided = (open.isEmpty() ? List.<A>of() : service.decide(open)).iterator();
    return requests.stream()
        .map(request -> requireNonNullElseGet(refused.get(request), decided::next))
        .toList();
  }

  /** Requires that a write may come without a proof. */
  public void requireNone(Write write) throws Exception {
    if (needsProof(write)) {
      throw new ApiException(missing(write));
    }
  }

  /** A repetition needs none, because the journal's record of its key says which order it meant. */
  private boolean needsProof(Write write) throws Exception {
    if (write.order() < journal.firstReusedOrder() || journal.byKey(write.keyId()) != null) {
      return false;
    }
    proposer.awaitEarlierEntries(timeout);
    return journal.byKey(write.keyId()) == null;
  }

  private ApiProblem missing(Write write) {
    String number = Long.toString(write.order());
    if (orders.keptOrArchived(write.order()) == null) {
      return new ApiProblem(404, "order not found", number, null);
    }
    String message =
        "the store has lost orders and given their numbers again, so a write to order "
            + write.order()
            + " needs the header "
            + ApiPaths.ORDER_PROOF
            + " with the proof that its sale returned; nothing was changed";
    return new ApiProblem(OrderProof.MISSING, message, number, null);
  }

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
      requireMeant(proof, order, "nothing was changed");
    }
  }

  /**
   * Whether the codes of an order may be shown to a client. Any replica can tell once it has
   * applied all committed entries.
   *
   * @throws ApiException with status 409 if the client's proof is that of another order
   */
  public boolean showsCodes(long order, @Nullable String proof) {
    if (proof == null) {
      return order < journal.firstReusedOrder();
    }
    requireMeant(new OrderProof(order, proof), orders.keptOrArchived(order), "no ticket is shown");
    return true;
  }

  private static void requireMeant(OrderProof proof, @Nullable PlacedOrder order, String outcome) {
    if (order != null && order.proof().equals(proof.text())) {
      return;
    }
    String what =
        order == null
            ? "the store has no order " + proof.order()
            : "order " + proof.order() + " is not the order of this " + ApiPaths.ORDER_PROOF;
    String message =
        what
            + ", so "
            + outcome
            + "; the number is wrong, or a restore has lost the order."
            + " Look for the sale by its customer or reference";
    throw ApiException.refused(
        new ApiProblem(409, message, Long.toString(proof.order()), null),
        Refusal.of(Refusal.Reason.WRONG_ORDER));
  }
}
