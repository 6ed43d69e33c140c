package toystore.deploy.engine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodePorts;

/** Checks that no process of a store runs, on this host and on all others. */
public final class StoppedStore {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private final StoreConfig config;
  private final RunFiles runs;
  private final NodeClient client;

  public StoppedStore(StoreConfig config, Path data, NodeClient client) {
    this.config = config;
    this.runs = new RunFiles(data);
    this.client = client;
  }

  /**
   * Checks that the store is stopped.
   *
   * @throws ToyctlException if a node or the supervisor runs
   */
  public void require() throws InterruptedException {
    List<Node> running =
        ParallelTasks.forEach(config.nodes(), this::runs).entrySet().stream()
            .filter(Map.Entry::getValue)
            .map(Map.Entry::getKey)
            .toList();
    if (running.isEmpty() && runs.supervisor().flatMap(RunFile::process).isEmpty()) {
      return;
    }
    String others =
        running.stream().anyMatch(node -> !NodePorts.isLocal(node)) ? ", on all its hosts" : "";
    throw new ToyctlException(
        ExitCode.IN_USE,
        "the store is not stopped",
        (running.isEmpty()
                ? "the supervisor is running"
                : "running nodes: " + String.join(", ", running.stream().map(Node::name).toList()))
            + "; the engine of a store can change only while the store is stopped"
            + others,
        "toyctl down");
  }

  private boolean runs(Node node) {
    if (runs.process(node.name()).isPresent()) {
      return true;
    }
    try {
      ProbeResult probe = client.probe(node, PROBE_TIMEOUT);
      // A remote node that does not answer counts as stopped, because its host may be switched off.
      // A local node that gives no valid answer in time counts as running.
      return probe instanceof ProbeResult.Answered
          || (probe instanceof ProbeResult.Silent && NodePorts.isLocal(node));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
