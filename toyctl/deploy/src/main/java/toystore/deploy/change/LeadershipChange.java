package toystore.deploy.change;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.LeaderFinder;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Moves the leadership of a group to another member.
 *
 * <p>A group is led by the member with the highest id among those that accept leadership. So this
 * class moves the leadership by telling members to decline it or to accept it.
 *
 * <p>Each request to decline has a time limit. When the limit has passed, the member accepts
 * leadership again on its own, unless the intended new leader leads. So an unfinished change has no
 * lasting effect if the toyctl process is killed in the middle of it.
 */
public final class LeadershipChange {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The time limit for a request to decline or accept leadership. A node on a busy host can take
   * seconds to answer.
   */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The extra time for which a node keeps declining leadership after the deadline of the change. It
   * gives a node that is about to be restarted time to stop. Such a node has given up the
   * leadership, and must not become the leader again before it has stopped.
   */
  private static final Duration STOP_MARGIN = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(50);

  private final StoreConfig config;
  private final NodeClient client;

  public LeadershipChange(StoreConfig config, NodeClient client) {
    this.config = config;
    this.client = client;
  }

  /**
   * Makes a node the leader of its group.
   *
   * <p>The node leads until one of three things happens: another member becomes the leader, for
   * example because this node's process ends; a member with a higher id restarts; or the leadership
   * is moved again.
   *
   * <p>If the node does not lead by the deadline, this method cancels the change by making all
   * members accept leadership again. If they kept declining, the leader could change much later,
   * when nobody expects it.
   *
   * @return false if the node was already the leader
   */
  public boolean moveTo(Node node, Deadline deadline) throws InterruptedException {
    List<Node> members = config.nodes(node.role());
    requireOtherMembers(node, members);
    Map<Node, ProbeResult> probes = probe(members, deadline);
    if (!(probes.get(node) instanceof ProbeResult.Answered answer) || !answer.status().ready()) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          node.name(),
          "the node is not ready, so it cannot lead",
          "toyctl start " + node.name());
    }
    String leader =
        LeaderFinder.claimed(probes.values().stream()).map(NodeStatus::node).orElse(null);
    List<Node> others =
        withLast(members, leader).stream()
            .filter(other -> !other.equals(node))
            .filter(other -> !(probes.get(other) instanceof ProbeResult.Refused))
            .toList();
    try {
      accept(node, deadline);
      // The current leader is told last. Otherwise, it could transfer leadership to a member that
      // has not yet been told to decline.
      for (Node other : others) {
        if (other.id() > node.id()) {
          decline(other, node, deadline);
        } else {
          accept(other, deadline);
        }
      }
      var _ =
          awaitLeader(node.role(), node.name()::equals, node.name() + " does not lead", deadline);
    } catch (ToyctlException | InterruptedException e) {
      acceptAgain(others, e);
      throw e;
    }
    return !node.name().equals(leader);
  }

  /** Lets nodes accept leadership again after a change that failed or was interrupted. */
  void acceptAgain(List<Node> nodes, Exception failure) throws InterruptedException {
    for (Node node : nodes) {
      try {
        accept(node, Deadline.in(REQUEST_TIMEOUT));
      } catch (ToyctlException e) {
        failure.addSuppressed(e);
      }
    }
  }

  /**
   * Makes sure that another member of the group leads, and that this node does not become the
   * leader before its process ends.
   */
  public void moveAwayFrom(Node node, Deadline deadline) throws InterruptedException {
    try {
      acceptInsteadOf(node, deadline);
      decline(node, null, deadline);
      var _ =
          awaitLeader(
              node.role(),
              name -> !name.equals(node.name()),
              node.name() + " still leads",
              deadline);
    } catch (ToyctlException | InterruptedException e) {
      acceptAgain(List.of(node), e);
      throw e;
    }
  }

  /**
   * Makes the other members accept leadership again if {@code node} is the leader. An earlier
   * {@link #moveTo} may have told them to decline for as long as {@code node} leads. They could
   * then not take over from it.
   */
  private void acceptInsteadOf(Node node, Deadline deadline) throws InterruptedException {
    Map<Node, ProbeResult> probes = probe(config.nodes(node.role()), deadline);
    String leader =
        LeaderFinder.claimed(probes.values().stream()).map(NodeStatus::node).orElse(null);
    if (node.name().equals(leader)) {
      for (Map.Entry<Node, ProbeResult> other : probes.entrySet()) {
        if (!other.getKey().equals(node) && other.getValue() instanceof ProbeResult.Answered) {
          accept(other.getKey(), deadline);
        }
      }
    }
  }

  /** Waits until the group with this role has a leader that is ready, and returns its name. */
  String awaitLeader(Role role, Deadline deadline) throws InterruptedException {
    return awaitLeader(role, name -> true, "no leader", deadline);
  }

  /** Waits until this node leads and is ready, or until the deadline passes. */
  void waitWhileOtherLeads(Node node, Deadline deadline) throws InterruptedException {
    while (!deadline.passed()
        && LeaderFinder.among(probe(List.of(node), deadline).values().stream(), node.role())
            .isEmpty()) {
      deadline.pause(POLL);
    }
  }

  private static void requireOtherMembers(Node node, List<Node> members) {
    if (node.role() == Role.FRONTEND) {
      throw new ToyctlException(
          ExitCode.USAGE, node.name(), "front ends have no leader", "toyctl status");
    }
    if (members.size() == 1) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node.name(),
          "the node is the only member of its group, so it always leads",
          "toyctl status");
    }
  }

  private static List<Node> withLast(List<Node> members, @Nullable String last) {
    List<Node> ordered = new ArrayList<>(members);
    ordered.sort(
        (one, other) -> Boolean.compare(one.name().equals(last), other.name().equals(last)));
    return ordered;
  }

  private Map<Node, ProbeResult> probe(List<Node> members, Deadline deadline)
      throws InterruptedException {
    return client.probeAll(members, deadline.atMost(PROBE_TIMEOUT));
  }

  private void accept(Node node, Deadline deadline) throws InterruptedException {
    send(node, new NodeCalls.Decline(0, null), deadline);
  }

  /**
   * Tells a node to decline leadership until {@link #STOP_MARGIN} after the deadline. If {@code
   * successor} is given and leads at that time, the node keeps declining for as long as the
   * successor leads.
   */
  private void decline(Node node, @Nullable Node successor, Deadline deadline)
      throws InterruptedException {
    long seconds = deadline.left().plus(STOP_MARGIN).toSeconds();
    send(
        node,
        new NodeCalls.Decline(seconds, successor == null ? null : successor.name()),
        deadline);
  }

  private void send(Node node, NodeCalls.Decline decline, Deadline deadline)
      throws InterruptedException {
    try {
      var _ =
          client.ask(
              node, NodeCalls.DECLINE_LEADERSHIP.with(decline), deadline.atMost(REQUEST_TIMEOUT));
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          node.name(),
          "the node did not accept the change of the leader: " + ErrorText.reason(e),
          "toyctl status");
    }
  }

  private String awaitLeader(Role role, Predicate<String> wanted, String problem, Deadline deadline)
      throws InterruptedException {
    // Remember the last leader that was seen, for the error message. The last probes before the
    // deadline have short timeouts, so they may get no answer.
    NodeStatus leader = null;
    while (true) {
      leader =
          LeaderFinder.among(probe(config.nodes(role), deadline).values().stream(), role)
              .orElse(leader);
      if (leader != null && wanted.test(leader.node())) {
        return leader.node();
      }
      if (deadline.passed()) {
        String obstacle = leader == null ? null : leader.details().transferObstacle();
        throw new ToyctlException(
            ExitCode.TIMED_OUT,
            problem + " after " + deadline.inWords(),
            leader == null
                ? "the group has no leader that is ready"
                : obstacle == null ? leader.node() + " leads" : obstacle,
            "toyctl status");
      }
      deadline.pause(POLL);
    }
  }
}
