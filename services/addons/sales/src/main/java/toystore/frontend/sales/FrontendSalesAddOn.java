package toystore.frontend.sales;

import toystore.frontend.addon.SalesAddOn;
import toystore.frontend.checkout.CheckoutMetrics;
import toystore.frontend.checkout.CheckoutRefusals;
import toystore.frontend.checkout.CheckoutSender;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.frontend.product.UnknownProducts;
import toystore.frontend.ticket.TicketSender;
import toystore.node.Node;

/** The side of the add-on that runs in a front end. */
public final class FrontendSalesAddOn implements SalesAddOn {
  @Override
  public Sales start(Node node, Leaders leaders, NodeReaders readers, UnknownProducts products) {
    return new SalesRoutes(
        node,
        leaders.orders(),
        readers.orders(),
        node.onStop("checkouts", new CheckoutSender(leaders.orders(), node.config())),
        node.onStop("tickets", new TicketSender(leaders.orders(), node.config())),
        new CheckoutRefusals(products, node.metrics()),
        new CheckoutMetrics(node.metrics()));
  }
}
