package toystore.frontend.addon;

import toystore.frontend.http.PagedStreams;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.frontend.product.UnknownProducts;
import toystore.frontend.purchase.BasketErrors;
import toystore.frontend.purchase.CustomerPurchases;
import toystore.internal.message.NodeDetails;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;

/**
 * The interface through which a front end starts the add-on {@code services/addons/sales}. That
 * add-on serves checkouts, tickets, call-offs, reports and the feed.
 */
public interface SalesAddOn {
  Sales start(Node node, Leaders leaders, NodeReaders readers, UnknownProducts products);

  /** The running add-on of one front end. */
  interface Sales {
    CustomerPurchases withCustomer();

    BasketErrors errors();

    /**
     * Returns the number and the total duration of the successful requests that created or
     * confirmed a checkout. {@code GET /cluster} reports these figures.
     */
    NodeDetails.Purchases successful();

    void addTo(NodeRoutes routes, PagedStreams streams);
  }
}
