package toystore.order.purchase;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.db.log.NotLeaderException;
import toystore.internal.id.OrderProof;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.OrderNumbering;
import toystore.order.log.leader.OrderProposer;

/**
 * Places orders for purchases that already have a hold. It proposes the purchases to the Raft log,
 * and reports the outcome of each hold to the catalog. These are steps 4 to 6 in
 * docs/internals/design/purchase.md, to which the step numbers below refer.
 */
final class OrderPlacement {
  private final OrderProposer proposer;
  private final HoldClient catalog;
  private final PendingPurchases pendingPurchases;
  private final Counter placed;

  OrderPlacement(
      OrderProposer proposer,
      HoldClient catalog,
      PendingPurchases pendingPurchases,
      MeterRegistry metrics) {
    this.proposer = proposer;
    this.catalog = catalog;
    this.pendingPurchases = pendingPurchases;
    this.placed = OrderProposer.placedCounter(metrics);
  }

  /**
   * Proposes the purchases of a batch as one Raft log entry, and completes the answer of each
   * purchase that this entry decides.
   *
   * @param askedAtMs a time that the Raft log's clock had reached before this leader asked for the
   *     holds
   * @param again receives the purchases that need another attempt with a new hold, because their
   *     hold was released before the entry was applied (step 5)
   */
  void place(
      List<PurchaseWithHold> batch,
      long askedAtMs,
      List<PendingPurchase> again,
      Deadline deadline) {
    if (batch.isEmpty()) {
      return;
    }
    CompletableFuture<List<OrderLogCommand.Outcome>> outcomes =
        proposer.place(batch.stream().map(held -> held.entry(askedAtMs)).toList());
    AwaitedResult<List<OrderLogCommand.Outcome>> awaited = AwaitedResult.await(outcomes, deadline);
    boolean isUndecided = !outcomes.isDone();
    for (int i = 0; i < batch.size(); i++) {
      PurchaseWithHold held = batch.get(i);
      switch (awaited) {
        case AwaitedResult.Failure<List<OrderLogCommand.Outcome>> failure when isUndecided ->
            endOnceDecided(held, i, outcomes);
        case AwaitedResult.Failure<List<OrderLogCommand.Outcome>> failure -> {
          // A NotLeaderException means that the entry was not appended, so the hold can be
          // released. After any other failure, an order may or may not refer to the hold. Report
          // nothing then: the catalog asks for the outcome later (step 7).
          if (failure.cause() instanceof NotLeaderException) {
            catalog.reportReleased(held.holdId());
          }
          held.pending().answer().complete(failure.undecided());
        }
        case AwaitedResult.Value<List<OrderLogCommand.Outcome>> result -> {
          PurchaseRequest.Answer answer = answerAndReport(held, result.value().get(i));
          if (answer == null) {
            again.add(held.pending());
          } else {
            held.pending().answer().complete(answer);
          }
        }
      }
    }
  }

  /**
   * Keeps a purchase pending after the deadline of its request, until its Raft log entry has been
   * applied or has failed. Requests that repeat the purchase wait for the same answer. Otherwise,
   * the leader would request a second hold for the same purchase. The catalog could refuse that
   * hold for lack of stock, although the pending entry later becomes an order.
   */
  private void endOnceDecided(
      PurchaseWithHold held, int index, CompletableFuture<List<OrderLogCommand.Outcome>> outcomes) {
    PendingPurchase pending = held.pending();
    pending.outliveRequest();
    outcomes.whenComplete((decided, e) -> {
      PurchaseRequest.Answer answer = null;
      try {
        answer =
            e == null
                ? answerAndReport(held, decided.get(index))
                : AwaitedResult.Failure.of(e).undecided();
      } finally {
        // End the purchase even after an exception. Otherwise, requests for its order id would
        // never get an answer.
        pendingPurchases.end(
            pending,
            answer == null
                ? new PurchaseRequest.Undecided("the hold of this purchase was released")
                : answer);
      }
    });
  }

  /**
   * Reports the outcome of the hold to the catalog (step 6), and returns the answer to the
   * purchase.
   *
   * @return the answer, or null if the purchase needs a new hold. The usual cause is that this
   *     leader was slow, and the hold was released before the purchase's Raft log entry was applied
   */
  private PurchaseRequest.@Nullable Answer answerAndReport(
      PurchaseWithHold held, OrderLogCommand.Outcome outcome) {
    if (OrderNumbering.releasesOwnHold(outcome, held.holdId())) {
      catalog.reportReleased(held.holdId());
    } else {
      catalog.reportSettled(new Hold.Settled(held.holdId(), orderNumber(outcome)));
    }
    return switch (outcome) {
      case OrderLogCommand.Numbered numbered -> {
        placed.increment();
        yield new PurchaseRequest.Placed(
            numbered.number(), held.granted().version(), false, OrderProof.ofHold(held.holdId()));
      }
      case OrderLogCommand.Duplicate duplicate ->
          OrderNumbering.replay(duplicate.row(), held.pending().purchase());
      case OrderLogCommand.Voided voided -> null;
    };
  }

  private static long orderNumber(OrderLogCommand.Outcome outcome) {
    return switch (outcome) {
      case OrderLogCommand.Numbered numbered -> numbered.number();
      case OrderLogCommand.Duplicate duplicate -> duplicate.row().number();
      case OrderLogCommand.Voided voided ->
          throw new IllegalStateException("no order refers to a hold that was released");
    };
  }
}
