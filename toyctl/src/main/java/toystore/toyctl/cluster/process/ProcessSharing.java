package toystore.toyctl.cluster.process;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * Decides which nodes share a process. With the setting {@code jvm.one-process}, the nodes of a
 * host that are started together share one process. The setting may have changed since the running
 * nodes were started. So to find out which running nodes share a process, this class reads their
 * run files, which record the process of each node.
 */
final class ProcessSharing {
  private final StoreConfig config;
  private final RunFiles runs;

  ProcessSharing(StoreConfig config, RunFiles runs) {
    this.config = config;
    this.runs = runs;
  }

  /** Splits the nodes into one list for each process that must be started. */
  List<List<Node>> forStart(List<Node> nodes, boolean canShare) {
    return divide(nodes, canShare && config.jvm().oneProcess() ? Node::host : Node::name);
  }

  /**
   * Splits the nodes into lists that must restart together, because they share a process now or
   * will share one after the restart.
   *
   * @throws ToyctlException if one of the nodes shares its process with a node that is not in the
   *     list
   */
  List<List<Node>> forRestart(List<Node> nodes) {
    requireWholeProcesses(nodes.stream().map(Node::name).toList(), "restart");
    return divide(nodes, config.jvm().oneProcess() ? Node::host : node -> inProcessOf(node.name()));
  }

  /**
   * Returns the nodes that the supervisor must start together in one process when it restarts a
   * crashed node. The list includes the crashed node.
   *
   * <p>With {@code jvm.one-process}, a process that was killed from outside is replaced by one new
   * process for all killed nodes of the host. If the process has instead ended with a logged error,
   * each node gets its own process. A node that keeps failing then cannot take the other nodes down
   * again.
   */
  List<Node> afterCrash(Node crashed) {
    return config.jvm().oneProcess() && wasKilled(crashed)
        ? config.nodes().stream()
            .filter(node ->
                node.equals(crashed) || (node.host().equals(crashed.host()) && wasKilled(node)))
            .toList()
        : List.of(crashed);
  }

  private boolean wasKilled(Node node) {
    return runs.read(node.name())
        .filter(run ->
            run.desired() == RunFile.DesiredState.RUN
                && run.process().isEmpty()
                && runs.exitReason(run) == null)
        .isPresent();
  }

  /**
   * Returns the names of all nodes that run in the same process as this node, including this node.
   * Returns only this node if it is not running.
   */
  List<String> inProcessOf(String name) {
    Optional<ProcessHandle> process = runs.process(name);
    return config.nodes().stream()
        .map(Node::name)
        .filter(other ->
            other.equals(name) || (process.isPresent() && process.equals(runs.process(other))))
        .toList();
  }

  /**
   * Throws an exception if a command would also stop nodes that the user has not listed, because
   * they share a process with a listed node.
   *
   * @param command the toyctl command for the error message, such as "stop"
   */
  void requireWholeProcesses(List<String> names, String command) {
    for (String name : names) {
      List<String> others =
          inProcessOf(name).stream().filter(other -> !names.contains(other)).toList();
      if (!others.isEmpty()) {
        String rest = String.join(" ", others);
        String whole = "toyctl " + command + " " + String.join(" ", names) + " " + rest;
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            "the node shares its process with "
                + String.join(", ", others)
                + " (jvm.one-process), so it cannot stop alone; nothing was changed",
            command.startsWith("stop")
                ? String.join(" && ", whole, "toyctl start " + rest)
                : whole);
      }
    }
  }

  private static List<List<Node>> divide(List<Node> nodes, Function<Node, Object> key) {
    return List.copyOf(
        nodes.stream()
            .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
            .values());
  }
}
