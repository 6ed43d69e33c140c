package toystore.frontend.checkout;

import toystore.frontend.purchase.CustomerPurchases;
import toystore.protocol.api.Basket;
import toystore.protocol.message.PurchaseRequest;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleRequest;

/** Decides a purchase with a customer like a checkout of one line that is confirmed at once. */
public record JournalPurchases(SaleSender leader, SaleRefusals refusals)
    implements CustomerPurchases {
  @Override
  public PurchaseRequest.Placed buy(PurchaseRequest purchase, String customer)
      throws InterruptedException {
    Basket.Line line = new Basket.Line(purchase.name(), purchase.quantity());
    SaleAnswer answer =
        leader.decide(
            new SaleRequest.Purchase(purchase.orderId(), line, customer, purchase.client()));
    if (answer instanceof SaleAnswer.Done(CheckoutRow bought, _, boolean replayed, _)) {
      return new PurchaseRequest.Placed(
          bought.firstOrder(), bought.lines().getFirst().productVersion(), replayed);
    }
    throw refusals.error(answer);
  }
}
