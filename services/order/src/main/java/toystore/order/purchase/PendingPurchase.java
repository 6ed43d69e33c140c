package toystore.order.purchase;

import java.util.concurrent.CompletableFuture;
import toystore.internal.message.purchase.PurchaseRequest;

/** A purchase that this leader is deciding. There is at most one for each order id. */
final class PendingPurchase {
  private final PurchaseRequest purchase;
  private final CompletableFuture<PurchaseRequest.Answer> answer = new CompletableFuture<>();

  /**
   * Whether this purchase stays pending after the deadline of its request. Only the thread that
   * decides the purchase uses this field.
   */
  private boolean outlivesRequest;

  PendingPurchase(PurchaseRequest purchase) {
    this.purchase = purchase;
  }

  PurchaseRequest purchase() {
    return purchase;
  }

  CompletableFuture<PurchaseRequest.Answer> answer() {
    return answer;
  }

  /** Notes that this purchase stays pending after the deadline of its request. */
  void outliveRequest() {
    outlivesRequest = true;
  }

  boolean outlivesRequest() {
    return outlivesRequest;
  }

  /**
   * Returns the answer for a second request with the same order id, which waits for this purchase
   * instead of starting its own.
   */
  CompletableFuture<PurchaseRequest.Answer> answerTo(PurchaseRequest joining) {
    return answer.thenApply(first -> answerTo(joining, first));
  }

  private PurchaseRequest.Answer answerTo(PurchaseRequest joining, PurchaseRequest.Answer first) {
    if (purchase.equals(joining)) {
      return first instanceof PurchaseRequest.Placed placed
          ? new PurchaseRequest.Placed(
              placed.number(), placed.productVersion(), true, placed.proof())
          : first;
    }
    return first instanceof PurchaseRequest.Placed placed
        ? new PurchaseRequest.OrderIdReused(placed.number())
        : new PurchaseRequest.Undecided("another purchase with this order id was in progress");
  }
}
