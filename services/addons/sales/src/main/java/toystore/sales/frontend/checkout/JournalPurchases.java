package toystore.sales.frontend.checkout;

import toystore.frontend.purchase.CustomerPurchases;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.protocol.api.Basket;

/**
 * Handles a purchase that has a customer. The order leader decides it like a checkout of one line
 * that is confirmed at once.
 */
public record JournalPurchases(CheckoutSender leader, CheckoutRefusals refusals)
    implements CustomerPurchases {
  @Override
  public PurchaseRequest.Placed buy(PurchaseRequest purchase, String customer)
      throws InterruptedException {
    Basket.Line line = new Basket.Line(purchase.name(), purchase.quantity());
    CheckoutAnswer answer =
        leader.decide(
            new CheckoutRequest.Purchase(purchase.orderId(), line, customer, purchase.client()));
    if (answer instanceof CheckoutAnswer.Done done) {
      return done.placed();
    }
    throw refusals.error(answer);
  }
}
