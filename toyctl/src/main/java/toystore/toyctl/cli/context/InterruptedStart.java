package toystore.toyctl.cli.context;

import java.util.ArrayList;
import java.util.List;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.Cluster;

/** Creates the error for a command that the user interrupted while it was starting nodes. */
public final class InterruptedStart {
  private InterruptedStart() {}

  /** Describes which nodes continue to run and which are stopped. */
  public static ToyctlException error(
      Cluster cluster, List<Node> nodes, InterruptedException cause) {
    List<String> running = nodes.stream().filter(cluster::continuesToRun).map(Node::name).toList();
    List<String> others =
        nodes.stream().map(Node::name).filter(name -> !running.contains(name)).toList();
    List<String> states = new ArrayList<>();
    if (!running.isEmpty()) {
      states.add("these nodes continue to run: " + String.join(", ", running));
    }
    if (!others.isEmpty()) {
      states.add("these nodes are stopped: " + String.join(", ", others));
    }
    return new ToyctlException(
        ExitCode.FAILED,
        "interrupted",
        String.join("; ", states),
        others.isEmpty()
            ? "toyctl stop " + String.join(" ", running)
            : "toyctl start " + String.join(" ", others),
        cause);
  }
}
