package toystore.sales.order;

import java.util.List;
import toystore.node.Node;
import toystore.order.OrderAddOn;
import toystore.order.OrderLeader;
import toystore.order.journal.Journal;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLog;
import toystore.replica.Replica;
import toystore.sales.order.calloff.CallOffFeature;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.queue.QueueFeature;
import toystore.sales.order.ticket.RefundRules;
import toystore.sales.order.ticket.TicketFeature;

/** The part of the sales add-on that runs in an order replica. */
public final class OrderSalesAddOn implements OrderAddOn {
  @Override
  public List<OrderFeature> features(Journal journal) {
    CheckoutFeature checkouts = new CheckoutFeature(journal, RefundRules.REFUNDS);
    return List.of(
        checkouts,
        new QueueFeature(journal, checkouts),
        new TicketFeature(journal),
        new CallOffFeature(journal.forLog()));
  }

  @Override
  public Sales start(Node node, Replica<OrderLog> replica, OrderLeader leader) {
    return new OrderSales(node, replica, leader);
  }
}
