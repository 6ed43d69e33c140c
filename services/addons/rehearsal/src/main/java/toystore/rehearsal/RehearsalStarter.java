package toystore.rehearsal;

import java.util.function.BooleanSupplier;
import toystore.frontend.addon.RehearsalAddOn;
import toystore.node.Node;
import toystore.node.Understudy;
import toystore.node.http.NodeRoutes;
import toystore.runtime.call.NodeCaller;

/** Starts the {@link Rehearsal} of a front end, unless the front end is itself a copy for one. */
public final class RehearsalStarter implements RehearsalAddOn {
  @Override
  public void start(Node node, NodeCaller caller, BooleanSupplier ready, NodeRoutes routes) {
    Understudy understudy = node.understudy();
    if (understudy != null) {
      node.onStop("rehearsal", new Rehearsal(node, understudy, caller, ready).start(routes));
    }
  }
}
