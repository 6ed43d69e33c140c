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
 * Checks the proofs of orders in a front end's message. The leader does this before it decides the
 * message's requests or looks for earlier answers under their keys.
 *
 * <p>Only a restore can give an order's number to another order, and a restore restarts this
 * process. So the result of a check stays valid until the requests are executed, and the proofs
 * need not be written to the order log.
 */
public record ProofCheck(
    OrderLookup orders, JournalBook journal, OrderProposer proposer, Duration timeout) {
  /** A write request that refers to an order by its number, with the id of the request's key. */
  public record Write(long order, UUID keyId) {}

  /**
   * Checks the proofs of a batch, and returns one answer for each request. A request that needs a
   * proof but has none is refused, and {@code service} decides the other requests.
   *
   * @param write returns the order and key of a request, or null if the request refers to no order
   *     number
   * @param refusal builds the answer for a request whose proof is missing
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
        // Only some of the requests for this order came with a proof, and the batch does not say
        // which ones. So refuse the whole batch. After status 409, the front end splits the batch
        // and sends the parts again.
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

  /**
   * Checks a write that came without a proof, and throws an {@link ApiException} if it needs one.
   */
  public void requireNone(Write write) throws Exception {
    if (needsProof(write)) {
      throw new ApiException(missing(write));
    }
  }

  /**
   * Returns whether a write needs a proof. It does if the store has lost orders, and may have given
   * the write's order number to a new order. A retry of a request that has already succeeded needs
   * no proof, because the journal record with its key shows which order the request meant.
   */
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
   * Checks that each proof matches the order that currently has its number.
   *
   * @throws ApiException with status 409 if a proof does not match
   */
  public void require(@Nullable List<OrderProof> proofs) throws Exception {
    for (OrderProof proof : requireNonNullElse(proofs, List.<OrderProof>of())) {
      PlacedOrder order = orders.keptOrArchived(proof.order());
      if (order == null) {
        // If this replica has lost its leadership without noticing, it may lack the newest orders.
        // So confirm that it still leads, and look the order up again.
        proposer.awaitEarlierEntries(timeout);
        order = orders.keptOrArchived(proof.order());
      }
      requireMeant(proof, order, "nothing was changed");
    }
  }

  /**
   * Returns whether the ticket codes of an order may be shown to a client. Without a proof, they
   * are shown only if the order's number cannot have been reused. Any replica can call this once it
   * has applied all committed log entries.
   *
   * @throws ApiException with status 409 if the client's proof belongs to another order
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
