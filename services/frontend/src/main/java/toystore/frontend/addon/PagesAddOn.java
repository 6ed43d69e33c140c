package toystore.frontend.addon;

import toystore.frontend.http.PagedStreams;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;

/**
 * The interface through which a front end starts the add-on {@code services/addons/pages}. That
 * add-on serves the web pages, the event streams and {@code GET /cluster}.
 */
public interface PagesAddOn {
  Pages start(Node node, Leaders leaders, NodeReaders readers, SalesAddOn.Sales sales);

  /** The running add-on of one front end. */
  interface Pages extends PagedStreams, AutoCloseable {
    void addTo(NodeRoutes routes);

    /** Ends all streams. */
    @Override
    void close();
  }
}
