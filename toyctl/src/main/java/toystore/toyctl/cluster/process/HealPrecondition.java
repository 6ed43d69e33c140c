package toystore.toyctl.cluster.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.WaitReason;

/**
 * Checks whether a replica can be healed, before toyctl starts it. A heal makes the replica rejoin
 * its group and copy lost data from the other replicas.
 */
final class HealPrecondition {
  /**
   * The time limit of a status request. It is long because a replica on a busy host can take
   * seconds to answer.
   */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

  private HealPrecondition() {}

  /**
   * Throws an exception unless all other replicas of the node's group run. If the group has only
   * one replica, the check always passes, because that replica is healed from the remains of its
   * own files.
   *
   * @param exitReason returns the reason why the process of a node ended, or null if it is unknown
   */
  static void requireOtherReplicas(
      StoreConfig config,
      Node node,
      NodeClient client,
      RunFiles runs,
      Function<String, @Nullable String> exitReason,
      Deadline deadline)
      throws InterruptedException {
    List<Node> others =
        config.nodes(node.role()).reversed().stream().filter(other -> !other.equals(node)).toList();
    List<Node> missing = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    client
        .probeAll(others, deadline.atMost(PROBE_TIMEOUT))
        .forEach((other, probe) -> {
          if (probe instanceof ProbeResult.Refused) {
            missing.add(other);
          } else if (probe instanceof ProbeResult.Silent silent) {
            problems.add("the state of " + other.name() + " is unknown (" + silent.why() + ")");
          }
        });
    List<Node> stopped =
        missing.stream()
            .filter(other -> WaitMonitor.isOnSameLocalHost(other, node))
            .filter(other -> runs.process(other.name()).isEmpty())
            .toList();
    List<String> names = stopped.stream().map(Node::name).toList();
    if (!missing.isEmpty()) {
      problems.addFirst(WaitReason.absence(missing, stopped::contains));
    }
    if (!problems.isEmpty()) {
      throw new ToyctlException(
          missing.isEmpty() ? ExitCode.STATE_UNKNOWN : ExitCode.NOT_RUNNING,
          node.name() + " cannot be healed",
          String.join("; ", problems)
              + "; a node can be healed only while all other replicas run"
              + names.stream()
                  .map(name -> ended(name, exitReason.apply(name)))
                  .collect(Collectors.joining()),
          names.isEmpty() ? "toyctl status" : "toyctl start " + String.join(" ", names));
    }
  }

  /**
   * Returns whether this running replica serves no clients while all other replicas of its group
   * are ready. A replica serves no clients if it is not ready, or if its data differ from those of
   * the majority. Always returns false for a group of fewer than three replicas.
   */
  static boolean isOnlyReplicaNotServing(
      StoreConfig config, Node node, NodeClient client, Deadline deadline)
      throws InterruptedException {
    List<Node> group = config.nodes(node.role());
    boolean differs =
        node.role() == Role.ORDER
            && new StatusClient(config)
                .hashes(node, deadline.atMost(PROBE_TIMEOUT))
                .filter(ReplicaHashes::differs)
                .isPresent();
    return group.size() > 2
        && client.probeAll(group, deadline.atMost(PROBE_TIMEOUT)).entrySet().stream()
            .allMatch(probe ->
                probe.getValue() instanceof ProbeResult.Answered answer
                    && (probe.getKey().equals(node)
                        ? differs || !answer.status().ready()
                        : answer.status().ready()));
  }

  private static String ended(String name, @Nullable String reason) {
    return reason == null ? "" : "; " + name + " ended: " + reason;
  }
}
