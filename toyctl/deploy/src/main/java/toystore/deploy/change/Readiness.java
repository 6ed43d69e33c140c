package toystore.deploy.change;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Finds the nodes that are not ready, so that a command can check them before it changes or
 * restarts replicas.
 */
final class Readiness {
  private static final Duration READY_TIME = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(100);

  private Readiness() {}

  /**
   * Returns the nodes that are not ready. If all nodes answer, it waits a few seconds for them to
   * become ready, because a node is briefly not ready after each change of leader.
   */
  static List<Node> notReady(NodeClient client, List<Node> nodes, Duration probeTimeout)
      throws InterruptedException {
    Deadline deadline = Deadline.in(READY_TIME);
    while (true) {
      Map<Node, ProbeResult> probes = new LinkedHashMap<>(client.probeAll(nodes, probeTimeout));
      probes
          .values()
          .removeIf(
              probe -> probe instanceof ProbeResult.Answered answer && answer.status().ready());
      if (probes.isEmpty()
          || !probes.values().stream().allMatch(ProbeResult.Answered.class::isInstance)
          || deadline.passed()) {
        return nodes.stream().filter(probes::containsKey).toList();
      }
      deadline.pause(POLL);
    }
  }
}
