package toystore.order.purchase;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.time.Deadline;
import toystore.order.log.leader.BatchDecider;
import toystore.protocol.api.Basket;

/**
 * Decides purchases of products that use pools or have sale times. It passes each purchase to the
 * checkout service as a basket with one line.
 */
record BasketPurchases(BatchDecider<CheckoutRequest, CheckoutAnswer> baskets) {

  /**
   * Returns one answer for each purchase. A refusal is not final yet: an earlier attempt with the
   * same order id may have become an order, so the caller must check for such an order.
   */
  List<PurchaseRequest.Answer> buy(List<PurchaseRequest> purchases, Deadline deadline) {
    List<CheckoutRequest> requests =
        purchases.stream()
            .<CheckoutRequest>map(each ->
                new CheckoutRequest.Purchase(
                    each.orderId(), new Basket.Line(each.name(), each.quantity()), null, null))
            .toList();
    try {
      List<CheckoutAnswer> answers = baskets.decide(requests, deadline);
      return IntStream.range(0, answers.size())
          .mapToObj(i -> answer(purchases.get(i), answers.get(i)))
          .toList();
    } catch (Exception e) {
      return Collections.nCopies(purchases.size(), new AwaitedResult.Failure<>(e).undecided());
    }
  }

  private static PurchaseRequest.Answer answer(PurchaseRequest purchase, CheckoutAnswer answer) {
    return switch (answer) {
      case CheckoutAnswer.Done done -> done.placed();
      case CheckoutAnswer.Undecided(String why) -> new PurchaseRequest.Undecided(why);
      case CheckoutAnswer.NoRoom _ -> new PurchaseRequest.Undecided("too many purchases wait");
      case CheckoutAnswer.NoProduct _ -> new PurchaseRequest.UnknownProduct();
      case CheckoutAnswer.Failed(var problem)
          when problem.code() == 400 && problem.requested() != null ->
          new PurchaseRequest.NeedsCustomer();
      case CheckoutAnswer.OutOfStock(var lines) ->
          new PurchaseRequest.OutOfStock(
              lines.stream()
                  .mapToLong(line -> line.available() * purchase.quantity() / line.wanted())
                  .min()
                  .orElseThrow(),
              answer.toPurchase());
      default -> new PurchaseRequest.OutOfStock(0, answer.toPurchase());
    };
  }
}
