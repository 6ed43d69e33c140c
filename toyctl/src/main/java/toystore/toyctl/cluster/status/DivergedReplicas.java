package toystore.toyctl.cluster.status;

import java.time.Duration;
import java.util.List;
import toystore.internal.message.ReplicaHashes;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.Role;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Finds order replicas whose data differ from those of the majority. The replicas detect this
 * themselves by comparing hashes of their data, and this class asks them for the result.
 */
final class DivergedReplicas {
  private DivergedReplicas() {}

  /**
   * Returns a warning, including the remedy, for each of these nodes that differs from the
   * majority.
   */
  static List<String> among(List<Node> nodes, StatusClient client, Duration timeout)
      throws InterruptedException {
    List<Node> replicas = nodes.stream().filter(node -> node.role() == Role.ORDER).toList();
    return ParallelTasks.forEach(replicas, node -> client.hashes(node, timeout)).entrySet().stream()
        .filter(answer -> answer.getValue().filter(ReplicaHashes::differs).isPresent())
        .map(answer -> warning(answer.getKey()))
        .toList();
  }

  private static String warning(Node node) {
    return "%s %s, so it leaves the lead and the clients to them. On %s, run 'toyctl heal %1$s'"
        .formatted(node.name(), ReplicaHashes.ALARM, node.host());
  }
}
