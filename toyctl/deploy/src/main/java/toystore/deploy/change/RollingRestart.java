package toystore.deploy.change;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.WaitReason;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.ReadyNode;

/**
 * Restarts the nodes of a store one at a time, while clients use the store.
 *
 * <p>In each group, the leader restarts last, after it has handed the leadership to another member.
 * Each node must have caught up before the next one stops. If a node does not come back, the
 * restart ends and the remaining nodes keep running. Nodes that run in the same process restart
 * together, before all other nodes.
 */
public final class RollingRestart {
  /**
   * How long to wait for nodes that are not ready. Nodes are briefly not ready whenever a leader
   * changes, even in a planned transfer.
   */
  private static final Duration ELECTION_TIME = Duration.ofSeconds(3);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(30);

  /**
   * How long to wait for the member with the highest id to become the leader after its restart. A
   * group hands the leadership to that member once it is ready. After this time, the rolling
   * restart continues anyway.
   */
  private static final Duration TAKEOVER_TIME = Duration.ofSeconds(15);

  /**
   * The sequence in which the roles restart. The front ends come last, because they depend on the
   * other nodes.
   */
  private static final List<Role> ORDER = List.of(Role.ORDER, Role.CATALOG, Role.FRONTEND);

  private final StoreConfig config;
  private final NodeClient client;
  private final Cluster cluster;
  private final LeadershipChange leadership;
  private final Consumer<String> progress;

  /**
   * Creates an object for one rolling restart.
   *
   * @param progress receives a sentence after each restart
   */
  public RollingRestart(
      StoreConfig config, NodeClient client, Cluster cluster, Consumer<String> progress) {
    this.config = config;
    this.client = client;
    this.cluster = cluster;
    this.leadership = new LeadershipChange(config, client);
    this.progress = progress;
  }

  /**
   * Restarts these nodes.
   *
   * @param stopTime how long each node may take to stop
   * @param startTime how long each node may take until it has caught up
   */
  public List<ReadyNode> run(List<Node> nodes, Duration stopTime, Duration startTime)
      throws IOException, InterruptedException {
    List<List<Node>> units = cluster.restartSets(nodes);
    requireReady(nodes);
    List<ReadyNode> done = new ArrayList<>();
    List<Node> left = new ArrayList<>(nodes);
    for (List<Node> unit : units) {
      if (unit.size() > 1) {
        done.addAll(restartOneOf(left, unit, stopTime, startTime));
      }
    }
    for (Role role : ORDER) {
      while (left.stream().anyMatch(node -> node.role() == role)) {
        Node next = next(left.stream().filter(node -> node.role() == role).toList(), startTime);
        done.addAll(restartOneOf(left, List.of(next), stopTime, startTime));
      }
    }
    return List.copyOf(done);
  }

  private List<ReadyNode> restartOneOf(
      List<Node> left, List<Node> unit, Duration stopTime, Duration startTime)
      throws IOException, InterruptedException {
    left.removeAll(unit);
    try {
      List<ReadyNode> ready = restart(unit, stopTime, startTime);
      ready.forEach(node -> progress.accept(node.text()));
      return ready;
    } catch (ToyctlException e) {
      throw stopped(unit, left, e);
    }
  }

  /**
   * Chooses the next node to restart: the follower with the highest id, or the leader if no other
   * node is left. The follower with the highest id will later take over from the leader, so
   * restarting it first gives it the most time to warm up.
   */
  private Node next(List<Node> left, Duration time) throws InterruptedException {
    Role role = left.getFirst().role();
    if (left.size() == 1 || role == Role.FRONTEND) {
      return left.getFirst();
    }
    String leader = leadership.awaitLeader(role, Deadline.in(time));
    return left.stream()
        .filter(node -> !node.name().equals(leader))
        .max(Comparator.comparingInt(Node::id))
        .orElseThrow();
  }

  private List<ReadyNode> restart(List<Node> unit, Duration stopTime, Duration startTime)
      throws IOException, InterruptedException {
    requireReady(unit.stream().flatMap(node -> others(node, unit).stream()).distinct().toList());
    List<Node> inGroups =
        unit.stream()
            .filter(node -> node.role() != Role.FRONTEND && !others(node, unit).isEmpty())
            .toList();
    for (Node node : inGroups) {
      leadership.moveAwayFrom(node, Deadline.in(TRANSFER_TIMEOUT));
    }
    List<ReadyNode> ready = cluster.restart(unit, stopTime, startTime, progress);
    for (Node node : inGroups) {
      if (config.nodes(node.role()).stream().allMatch(other -> other.id() <= node.id())) {
        // This node has the highest id in its group, so it will soon take over the leadership. Wait
        // for that before the next node stops. Otherwise clients would be delayed by the change of
        // leader and by the stopping node at the same time.
        leadership.waitWhileOtherLeads(node, Deadline.in(TAKEOVER_TIME));
      }
    }
    return ready;
  }

  /**
   * Returns the nodes that have the same role as {@code node} and keep running while the nodes in
   * {@code unit} restart.
   */
  private List<Node> others(Node node, List<Node> unit) {
    return config.nodes(node.role()).stream().filter(other -> !unit.contains(other)).toList();
  }

  /**
   * Fails unless all these nodes are ready. If one node is already down, stopping a second one
   * could make their group unavailable.
   */
  private void requireReady(List<Node> wanted) throws InterruptedException {
    Deadline deadline = Deadline.in(ELECTION_TIME);
    List<Node> waiting = Readiness.notReady(client, wanted, PROBE_TIMEOUT);
    while (!waiting.isEmpty() && !deadline.passed()) {
      Thread.sleep(PAUSE);
      waiting = Readiness.notReady(client, wanted, PROBE_TIMEOUT);
    }
    List<String> missing = waiting.stream().map(Node::name).toList();
    if (!missing.isEmpty()) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          "the store is not complete",
          WaitReason.enumerate(missing) + (missing.size() == 1 ? " is" : " are") + " not ready",
          "toyctl start " + String.join(" ", missing));
    }
  }

  private static ToyctlException stopped(List<Node> unit, List<Node> left, ToyctlException cause) {
    return new ToyctlException(
        cause.exitCode(),
        "the rolling restart has stopped at "
            + unit.stream().map(Node::name).collect(Collectors.joining(", ")),
        cause.what()
            + ": "
            + cause.why()
            + (left.isEmpty()
                ? ""
                : "; not restarted: "
                    + left.stream().map(Node::name).collect(Collectors.joining(", "))),
        cause.remedy(),
        cause);
  }
}
