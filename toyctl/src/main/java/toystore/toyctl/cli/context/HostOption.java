package toystore.toyctl.cli.context;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.settings.NodeChanges;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * The option {@code --host}. The settings can list several hosts, and this option says which of
 * them is this computer.
 */
public final class HostOption {
  @Option(
      names = "--host",
      paramLabel = "HOST",
      description =
          "This host, as the settings name it (default: each host whose address belongs to this"
              + " computer).")
  private @Nullable String host;

  /**
   * The nodes of this host.
   *
   * @throws ToyctlException if the settings contain no node of this host
   */
  public List<Node> nodes(StoreConfig config) throws InterruptedException {
    List<Node> nodes =
        host == null
            ? NodePorts.local(config.nodes())
            : config.nodes().stream().filter(node -> node.host().equals(host)).toList();
    if (nodes.isEmpty()) {
      if (config.topology().changes().lostNodes().stream()
          .anyMatch(node -> host == null ? NodePorts.isLocal(node) : node.host().equals(host))) {
        throw new ToyctlException(
            ExitCode.USAGE,
            host == null ? "this host" : host,
            NodeChanges.LOST_HOST_ADVICE,
            "toyctl backup create --stopped");
      }
      List<String> hosts = config.nodes().stream().map(Node::host).distinct().toList();
      throw new ToyctlException(
          ExitCode.USAGE,
          host == null ? "this host" : host,
          "the store has no node on this host; its hosts are " + String.join(", ", hosts),
          "toyctl config show");
    }
    return nodes;
  }

  /** The nodes with these names, or all nodes of this host if there are no names. */
  public List<Node> nodes(CommandContext context, StoreConfig config, List<String> names)
      throws InterruptedException {
    return names.isEmpty() ? nodes(config) : NamedNodes.local(context, config, names);
  }
}
