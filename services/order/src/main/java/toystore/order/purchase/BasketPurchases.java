package toystore.order.purchase;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import toystore.client.Deadline;
import toystore.order.log.BatchDecider;
import toystore.protocol.api.Basket;
import toystore.protocol.message.PurchaseRequest;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleRequest;

/** Decides purchases of products with pools or sale times, each as a basket of one line. */
record BasketPurchases(BatchDecider<SaleRequest, SaleAnswer> baskets) {

  /** Returns one answer for each purchase. A refusal may have missed an order with the same id. */
  List<PurchaseRequest.Answer> buy(List<PurchaseRequest> purchases, Deadline deadline) {
    List<SaleRequest> requests =
        purchases.stream()
            .<SaleRequest>map(
                each ->
                    new SaleRequest.Purchase(
                        each.orderId(), new Basket.Line(each.name(), each.quantity()), null))
            .toList();
    try {
      List<SaleAnswer> answers = baskets.decide(requests, deadline);
      return IntStream.range(0, answers.size())
          .mapToObj(i -> answer(purchases.get(i), answers.get(i)))
          .toList();
    } catch (Exception e) {
      return Collections.nCopies(purchases.size(), new AwaitedResult.Failure<>(e).undecided());
    }
  }

  private static PurchaseRequest.Answer answer(PurchaseRequest purchase, SaleAnswer answer) {
    return switch (answer) {
      case SaleAnswer.Done done ->
          new PurchaseRequest.Placed(
              done.checkout().firstOrder(),
              done.checkout().lines().getFirst().productVersion(),
              done.replayed());
      case SaleAnswer.Undecided(String why) -> new PurchaseRequest.Undecided(why);
      case SaleAnswer.NoRoom _ -> new PurchaseRequest.Undecided("too many purchases wait");
      case SaleAnswer.NoProduct _ -> new PurchaseRequest.UnknownProduct();
      case SaleAnswer.Failed(var problem)
          when problem.code() == 400 && problem.requested() != null ->
          new PurchaseRequest.NeedsCustomer();
      case SaleAnswer.OutOfStock(var lines) ->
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
