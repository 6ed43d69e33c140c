package toystore.frontend.addon;

import toystore.frontend.http.PagedStreams;
import toystore.frontend.leader.Leaders;
import toystore.frontend.leader.NodeReaders;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;

/**
 * What a front end needs of {@code services/addons/pages}: the web pages, the streams and {@code
 * GET /cluster}.
 */
public interface PagesAddOn {
  Pages start(Node node, Leaders leaders, NodeReaders readers, SalesAddOn.Sales sales);

  /** The add-on in one front end. */
  interface Pages extends PagedStreams, AutoCloseable {
    void addTo(NodeRoutes routes);

    /** Ends all streams. */
    @Override
    void close();
  }
}
