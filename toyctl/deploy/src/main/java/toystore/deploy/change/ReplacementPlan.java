package toystore.deploy.change;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The plan for adding a host to a store. It lists the nodes that the new host gets and, if the host
 * replaces an old one, the old node that each new node replaces.
 */
public final class ReplacementPlan {
  /**
   * The maximum number of catalog replicas. A joining host gets a catalog replica only if the store
   * has fewer than this. A new store has the same limit.
   */
  private static final int CATALOG_REPLICAS = 3;

  private final String newHost;
  private final StoreConfig result;
  private final Map<Node, Node> successors = new LinkedHashMap<>();

  /**
   * Plans the replacement of the host {@code from} by the host {@code to}, or the remaining steps
   * of an interrupted replacement. IPv6 addresses may be given in brackets.
   *
   * @param config the settings, updated with all additions and removals of nodes that the store has
   *     recorded
   */
  public ReplacementPlan(StoreConfig config, String from, String to) {
    String oldHost = withoutBrackets(from);
    this.newHost = withoutBrackets(to);
    List<Node> lost = on(oldHost, config.topology().changes().lostNodes());
    boolean afterRecovery =
        !lost.isEmpty() && (oldHost.equals(newHost) || on(oldHost, config.nodes()).isEmpty());
    if (oldHost.equals(newHost) && !afterRecovery) {
      throw new ToyctlException(
          ExitCode.USAGE,
          newHost,
          "the new host needs another address; a host with the same address joins when it starts",
          "toyctl up");
    }
    StoreConfig planned = config;
    for (Role role : List.of(Role.ORDER, Role.CATALOG, Role.FRONTEND)) {
      for (Node old :
          afterRecovery
              ? lost.stream().filter(node -> node.role() == role).toList()
              : on(oldHost, config.nodes(role).reversed())) {
        Node successor = planned.topology().successor(old, newHost);
        successors.put(old, successor);
        planned = planned.withChanges(NodeChanges.adding(successor).and(NodeChanges.removing(old)));
      }
    }
    this.result = planned;
    boolean repeated =
        !on(oldHost, config.topology().changes().removed()).isEmpty() && !newNodes().isEmpty();
    if (successors.isEmpty() && !repeated) {
      throw new ToyctlException(
          ExitCode.USAGE,
          oldHost,
          "the store has no node on this host; its hosts are "
              + String.join(", ", config.nodes().stream().map(Node::host).distinct().toList()),
          "toyctl status");
    }
  }

  private ReplacementPlan(String newHost, StoreConfig result) {
    this.newHost = newHost;
    this.result = result;
  }

  /**
   * Plans the addition of a host that replaces no other host, or the remaining steps of an
   * interrupted addition. Each new node gets the ports of the oldest node with the same role.
   *
   * @param config the settings, updated with all additions and removals of nodes that the store has
   *     recorded
   */
  public static ReplacementPlan joining(StoreConfig config, String host) {
    String newHost = withoutBrackets(host);
    if (!config.topology().changes().added().containsAll(on(newHost, config.nodes()))) {
      throw new ToyctlException(
          ExitCode.USAGE, newHost, "this host belongs to the store already", "toyctl status");
    }
    for (Node node : config.nodes()) {
      if (isLoopback(node.host()) && !isLoopback(newHost)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            newHost,
            "another host cannot reach "
                + node.name()
                + " at "
                + node.host()
                + "; first move the nodes to an address in your private network",
            "less docs/operating/growing.md");
      }
    }
    StoreConfig planned = config;
    for (Role role : List.of(Role.ORDER, Role.CATALOG, Role.FRONTEND)) {
      if (role != Role.CATALOG || config.nodes(role).size() < CATALOG_REPLICAS) {
        Node added = planned.topology().successor(config.nodes(role).getLast(), newHost);
        planned = planned.withChanges(NodeChanges.adding(added));
      }
    }
    return new ReplacementPlan(newHost, planned);
  }

  private static boolean isLoopback(String host) {
    return host.matches("127[.][0-9.]+|::1|localhost");
  }

  private static List<Node> on(String host, List<Node> nodes) {
    return nodes.stream().filter(node -> node.host().equals(host)).toList();
  }

  /**
   * Returns the nodes that the new host gets, including those that an interrupted command has
   * already added.
   */
  public List<Node> newNodes() {
    return on(newHost, result.nodes()).stream()
        .filter(result.topology().changes().added()::contains)
        .toList();
  }

  private static String withoutBrackets(String host) {
    return host.replaceFirst("^\\[(.*)]$", "$1");
  }

  /**
   * Maps each node of the old host to the new node that replaces it. The old nodes are those that
   * the host still has, or those that it had before {@code toyctl recover} removed them. Front ends
   * come last.
   */
  public Map<Node, Node> successors() {
    return Collections.unmodifiableMap(successors);
  }

  /** Returns the settings as they will be after the replacement. */
  public StoreConfig result() {
    return result;
  }
}
