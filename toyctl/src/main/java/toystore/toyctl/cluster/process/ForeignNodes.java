package toystore.toyctl.cluster.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.ServedDirectory;

/**
 * Finds <em>foreign</em> nodes: nodes that listen on the ports of this store but serve another data
 * directory. This happens, for example, if this directory is a copy and the original store still
 * runs. Foreign nodes would execute the commands that are meant for this store, and would treat
 * this store's replicas as members of their own groups.
 */
public final class ForeignNodes {
  private final StoreConfig config;
  private final Path data;

  public ForeignNodes(StoreConfig config, Path data) {
    this.config = config;
    this.data = data;
  }

  /** Whether the process that answered for a node serves another directory. */
  public boolean isForeignAnswer(Node node, NodeStatus status) {
    return mayBeForeign(node) && ServedDirectory.otherThan(data, status.pid()).isPresent();
  }

  /**
   * Returns an exception that describes the first foreign node, or empty if there is none. Skips
   * each node whose process is known to belong to this data directory.
   *
   * @param limit how long each node may take to answer
   */
  public Optional<ToyctlException> find(Duration limit) {
    StatusClient client = new StatusClient(config);
    for (Node node : config.nodes()) {
      Optional<Path> other =
          mayBeForeign(node)
              ? client
                  .anyStatus(node, limit)
                  .flatMap(status -> ServedDirectory.otherThan(data, status.pid()))
              : Optional.empty();
      if (other.isPresent()) {
        return Optional.of(inUse(node, other.get()));
      }
    }
    return Optional.empty();
  }

  private ToyctlException inUse(Node node, Path other) {
    return new ToyctlException(
        ExitCode.IN_USE,
        "port in use",
        node.address(config.httpPort(node))
            + " ("
            + node.name()
            + ") belongs to the store in "
            + other
            + (ClusterFile.read(data) == null
                ? "; " + data + " contains no store, and a new one needs another --port-base"
                : ", not to that in " + data),
        "toyctl --data " + ShellWord.quoted(other) + " status");
  }

  private boolean mayBeForeign(Node node) {
    return new RunFiles(data)
            .read(node.name())
            .filter(run -> run.url().equals(config.url(node)) && run.process().isPresent())
            .isEmpty()
        && selectsTheStore()
        && hostsOfTheDirectory().contains(node.host())
        && NodePorts.isLocal(node);
  }

  /**
   * Returns whether the user means the store in this particular data directory. The result is false
   * if the directory is the default one and contains no store with the configured ports. In that
   * case, the user means whichever store listens on these ports, so no node is foreign.
   */
  private boolean selectsTheStore() {
    RecordedSettings recorded = ClusterFile.read(data);
    return !data.equals(Distribution.defaultData())
        || (recorded != null && recorded.portBase() == config.portBase());
  }

  /**
   * Returns the hosts whose nodes use this data directory. One computer can act as several hosts of
   * a store, each with its own data directory.
   */
  private List<String> hostsOfTheDirectory() {
    List<String> hosts = config.nodes().stream().map(Node::host).distinct().toList();
    return hosts.size() == 1 && !Files.exists(NodeChanges.file(data))
        ? hosts
        : config.nodes().stream()
            .filter(node -> Files.exists(NodeLog.path(data, node.name())))
            .map(Node::host)
            .toList();
  }
}
