package toystore.deploy.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import toystore.internal.time.Deadline;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * Replaces the nodes of an old host with nodes on this host, while clients use the store. Each old
 * node gets a successor with a new name. So if the old host still runs or comes back, its replicas
 * can never vote under the names of the new replicas. If the plan has no old host, this class only
 * adds nodes.
 *
 * <p>An old replica that is ready leaves its group after its successor has joined, so that the
 * group can tolerate a failure throughout. An old replica that is not ready leaves first, because a
 * new replica can join only while all members are ready.
 *
 * <p>The store's record of added and removed nodes ({@link NodeChanges}) shows how far an
 * interrupted replacement has come.
 */
public final class HostReplacement {
  private final ReplacementPlan plan;
  private final Path data;
  private final NodeClient client;
  private final Function<StoreConfig, Cluster> clusters;
  private final Consumer<String> progress;

  private StoreConfig config;

  /**
   * Creates an object for one replacement.
   *
   * @param config the settings, updated with all additions and removals of nodes that the store has
   *     recorded
   * @param clusters returns the object that starts nodes on this host with the given settings
   * @param progress receives a sentence after each step
   */
  public HostReplacement(
      StoreConfig config,
      ReplacementPlan plan,
      Path data,
      NodeClient client,
      Function<StoreConfig, Cluster> clusters,
      Consumer<String> progress) {
    this.config = config;
    this.plan = plan;
    this.data = data;
    this.client = client;
    this.clusters = clusters;
    this.progress = progress;
  }

  /** Replaces the host. The nodes of the old host stop as soon as they learn of their removal. */
  public void run(Deadline deadline) throws IOException, InterruptedException {
    requirePossible();
    for (Node added : plan.newNodes()) {
      if (!plan.successors().containsValue(added)) {
        start(added, deadline);
      }
    }
    for (Map.Entry<Node, Node> pair : plan.successors().entrySet()) {
      replace(pair.getKey(), pair.getValue(), deadline);
    }
  }

  /** Checks for the usual obstacles, so that the command fails before it has changed any group. */
  private void requirePossible() throws InterruptedException {
    NodePorts.requireFree(
        config, plan.newNodes().stream().filter(node -> !config.nodes().contains(node)).toList());
    List<Node> replicas =
        config.replicas().stream().filter(node -> !plan.newNodes().contains(node)).toList();
    List<Node> notReady = change().notReady(replicas);
    List<String> missing =
        notReady.stream()
            .filter(node -> !plan.successors().containsKey(node))
            .map(Node::name)
            .toList();
    if (!missing.isEmpty()) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          String.join(", ", missing),
          "a host can be added or replaced only while the replicas of all other hosts are ready",
          "toyctl status");
    }
    for (Node old : plan.successors().keySet()) {
      if (old.role() != Role.FRONTEND && plan.result().nodes(old.role()).size() == 1) {
        throw new ToyctlException(
            ExitCode.USAGE,
            old.name(),
            "the only replica of a group cannot be replaced; add two more first",
            "toyctl member add " + config.topology().nextName(old.role()));
      }
    }
  }

  private void replace(Node old, Node successor, Deadline deadline)
      throws IOException, InterruptedException {
    boolean isReplica = old.role() != Role.FRONTEND;
    if (config.topology().changes().removes(old.name())) {
      // "toyctl recover" has already removed the old node, so only its successor must be started.
      start(successor, deadline);
    } else if (isReplica && !change().notReady(List.of(old)).isEmpty()) {
      change().leaveGroup(old, deadline);
      // Note the removal only in memory for now. start() sends it to the replicas together with the
      // addition of the successor. So if the command is interrupted and repeated, it never finds
      // the old node recorded as removed without a recorded successor.
      config = config.withChanges(NodeChanges.removing(old));
      start(successor, deadline);
    } else {
      start(successor, deadline);
      StoreConfig without = config.withChanges(NodeChanges.removing(old));
      if (isReplica) {
        change().leaveGroup(old, deadline);
        new NodeChangesClient(without, client).notifyRemoved(old);
      }
      config = without;
      new NodeChangesClient(config, client).publish(data);
    }
    progress.accept(successor.name() + " has replaced " + old.name());
  }

  private void start(Node added, Deadline deadline) throws IOException, InterruptedException {
    config = config.withChanges(NodeChanges.adding(added));
    if (added.role() == Role.FRONTEND) {
      new NodeChangesClient(config, client).publish(data);
      var _ = clusters.apply(config).start(List.of(added), deadline);
    } else {
      var _ = change().add(added, deadline);
    }
  }

  private ReplicaChange change() {
    return new ReplicaChange(config, data, client, clusters.apply(config), progress);
  }
}
