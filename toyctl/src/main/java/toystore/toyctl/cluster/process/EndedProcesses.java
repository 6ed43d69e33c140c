package toystore.toyctl.cluster.process;

import java.nio.file.Path;
import java.util.Optional;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * Detects nodes whose processes have ended, so that no command waits for such a node until its
 * deadline.
 */
final class EndedProcesses {
  private final Path data;
  private final RunFiles runs;

  EndedProcesses(Path data, RunFiles runs) {
    this.data = data;
    this.runs = runs;
  }

  /** Says that the process of a node is suspended, if it is. */
  Optional<String> suspension(Node node) {
    return runs.suspension(node.name());
  }

  /**
   * Throws an exception if the process of a node of this host has ended. Does nothing if the node
   * has no run file, because such a node may be running on another host.
   */
  void requireRunning(Node node) {
    if (runs.read(node.name()).isPresent() && runs.process(node.name()).isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          node.name(),
          "the process of this node has ended (log: "
              + NodeLog.path(data, node.name()).toAbsolutePath()
              + ")",
          // A failed start also stops what it has started, so this node alone may lack a majority.
          "toyctl up");
    }
  }
}
