package toystore.frontend.addon;

import java.util.function.BooleanSupplier;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.runtime.call.NodeCaller;

/**
 * The interface through which a front end starts the add-on {@code services/addons/rehearsal}. That
 * add-on warms up the JVMs of the nodes with a simulated sale (a rehearsal) before a real sale
 * opens.
 */
public interface RehearsalAddOn {
  /**
   * Adds the add-on's routes, and starts waiting in the background until a sale is about to open or
   * an operator asks for a rehearsal.
   *
   * @param ready returns whether the front end can serve purchases
   */
  void start(Node node, NodeCaller caller, BooleanSupplier ready, NodeRoutes routes);
}
