package toystore.order;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.time.Deadline;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.order.journal.Journal;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLog;
import toystore.replica.Replica;

/**
 * The interface through which an order replica uses the add-on {@code services/addons/sales}. The
 * add-on provides checkouts, queues, tickets, call-offs, reports and the feed.
 */
public interface OrderAddOn {
  /**
   * Creates the add-on's features that write records to the journal. The replica passes each
   * command to the features in the order of the returned list.
   */
  List<OrderFeature> features(Journal journal);

  Sales start(Node node, Replica<OrderLog> replica, OrderLeader leader);

  /** The running services of the add-on in one replica. */
  interface Sales {
    /**
     * Decides purchases of products that use pools or have sale times. Each such purchase is
     * treated as a basket with one line.
     */
    List<CheckoutAnswer> buyAsBaskets(List<CheckoutRequest> batch, Deadline deadline)
        throws Exception;

    /** Returns how many units of the order with this number have been cancelled. */
    int cancelled(long order);

    /** Returns the first order in {@code [from, end)} that must not be archived, or null. */
    ArchivedOrders.@Nullable Needed firstNeeded(long from, long end) throws IOException;

    void addTo(NodeRoutes routes, JournalReads reads);
  }
}
