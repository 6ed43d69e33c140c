package toystore.frontend.addon;

import java.util.function.BooleanSupplier;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.runtime.call.NodeCaller;

/**
 * What a front end needs of {@code services/addons/rehearsal}, which warms up the nodes before a
 * sale.
 */
public interface RehearsalAddOn {
  /**
   * Adds the routes, and begins to wait for an occasion.
   *
   * @param ready whether people can buy
   */
  void start(Node node, NodeCaller caller, BooleanSupplier ready, NodeRoutes routes);
}
