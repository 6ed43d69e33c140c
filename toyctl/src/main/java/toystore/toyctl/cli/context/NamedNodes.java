package toystore.toyctl.cli.context;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import toystore.internal.text.Spelling;
import toystore.settings.ConfigException;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.NodePorts;

/** Finds the nodes that the user has named in a command. */
public final class NamedNodes {
  private NamedNodes() {}

  /**
   * Returns the node with this name. If no node has the name, throws an error that suggests a
   * similar name.
   */
  public static Node one(CommandContext context, StoreConfig config, String name) {
    try {
      return config.node(name);
    } catch (ConfigException e) {
      String similar = Spelling.nearest(name, config.nodes().stream().map(Node::name).toList());
      throw new ToyctlException(
          ExitCode.USAGE,
          "node",
          ErrorText.reason(e) + (similar == null ? "" : "; did you mean " + similar + "?"),
          similar == null ? "toyctl status" : context.invocation().corrected(name, similar),
          e);
    }
  }

  /**
   * The nodes with these names, without duplicates. Fails if any of the nodes belongs to another
   * host.
   */
  public static List<Node> local(CommandContext context, StoreConfig config, List<String> names) {
    List<Node> nodes = new ArrayList<>();
    for (String name : new LinkedHashSet<>(names)) {
      Node node = one(context, config, name);
      if (!NodePorts.isLocal(node)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            node.name(),
            "the node belongs to the host " + node.host(),
            context.invocation().corrected(name, node.name()) + "   # on that host");
      }
      nodes.add(node);
    }
    return nodes;
  }
}
