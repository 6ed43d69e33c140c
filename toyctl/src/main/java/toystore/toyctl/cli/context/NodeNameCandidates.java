package toystore.toyctl.cli.context;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * The node names that a shell offers for tab completion. They are the names in the default
 * settings.
 */
public final class NodeNameCandidates implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return names(Role.values()).iterator();
  }

  private static Stream<String> names(Role... roles) {
    return StoreConfig.load(null).nodes().stream()
        .filter(node -> List.of(roles).contains(node.role()))
        .map(Node::name)
        .sorted();
  }

  /** The names of the catalog replicas and the order replicas. */
  public static final class Replicas implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return names(Role.CATALOG, Role.ORDER).iterator();
    }
  }

  /** The names of the order replicas. */
  public static final class OrderReplicas implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return names(Role.ORDER).iterator();
    }
  }

  /** The names of all nodes and of the supervisor, each of which has a log file. */
  public static final class WithSupervisor implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.concat(names(Role.values()), Stream.of(RunFiles.SUPERVISOR)).iterator();
    }
  }
}
