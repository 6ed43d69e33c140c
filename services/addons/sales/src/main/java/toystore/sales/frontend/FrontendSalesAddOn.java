package toystore.sales.frontend;

import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.frontend.product.UnknownProducts;
import toystore.node.Node;
import toystore.sales.frontend.calloff.CallOffSender;
import toystore.sales.frontend.checkout.CheckoutMetrics;
import toystore.sales.frontend.checkout.CheckoutRefusals;
import toystore.sales.frontend.checkout.CheckoutSender;
import toystore.sales.frontend.ticket.TicketSender;

/** The part of the sales add-on that runs in a front end. */
public final class FrontendSalesAddOn implements SalesAddOn {
  @Override
  public Sales start(Node node, Leaders leaders, NodeReaders readers, UnknownProducts products) {
    return new SalesRoutes(
        node,
        readers.orders(),
        node.onStop("checkouts", new CheckoutSender(leaders.orders(), node.config())),
        node.onStop("tickets", new TicketSender(leaders.orders(), node.config())),
        node.onStop("call-offs", new CallOffSender(leaders.orders(), node.config())),
        new CheckoutRefusals(products, node.metrics()),
        new CheckoutMetrics(node.metrics()));
  }
}
