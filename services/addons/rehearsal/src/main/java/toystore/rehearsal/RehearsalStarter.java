package toystore.rehearsal;

import java.util.function.BooleanSupplier;
import toystore.frontend.addon.RehearsalAddOn;
import toystore.node.Node;
import toystore.node.RehearsalCopy;
import toystore.node.http.NodeRoutes;
import toystore.runtime.call.NodeCaller;

/**
 * Starts the {@link Rehearsal} of a front end, which warms up the JVMs with a simulated sale. A
 * rehearsal runs a temporary copy of the front end, and in that copy this class does nothing.
 */
public final class RehearsalStarter implements RehearsalAddOn {
  @Override
  public void start(Node node, NodeCaller caller, BooleanSupplier ready, NodeRoutes routes) {
    RehearsalCopy rehearsalCopy = node.rehearsalCopy();
    if (rehearsalCopy != null) {
      node.onStop("rehearsal", new Rehearsal(node, rehearsalCopy, caller, ready).start(routes));
    }
  }
}
