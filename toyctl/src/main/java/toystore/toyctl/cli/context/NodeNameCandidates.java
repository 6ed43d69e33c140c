package toystore.toyctl.cli.context;

import java.util.Iterator;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;

/** The names of the nodes of a store with the shipped settings, which shells complete. */
public final class NodeNameCandidates implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return StoreConfig.load(null).nodes().stream().map(Node::name).sorted().iterator();
  }
}
