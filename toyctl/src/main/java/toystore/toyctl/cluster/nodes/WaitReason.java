package toystore.toyctl.cluster.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import toystore.internal.message.NodeStatus;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * The reason why a node is not ready yet.
 *
 * @param text a sentence without its subject, such as "waits for a majority of the order replicas"
 * @param missing the nodes without which the node cannot become ready; empty if the node needs only
 *     time
 */
public record WaitReason(String text, List<Node> missing) {
  public WaitReason {
    missing = List.copyOf(missing);
  }

  /**
   * Finds out what a node waits for.
   *
   * @param status the status of the node, which is not "ready"
   * @param running returns whether a given node is known to run
   * @param stopped returns whether a given node is known not to run
   */
  public static WaitReason of(
      StoreConfig config,
      Node node,
      NodeStatus status,
      Predicate<Node> running,
      Predicate<Node> stopped) {
    String loss = status.details().lostFiles();
    if (loss != null) {
      return new WaitReason("refuses changes, because " + loss, List.of());
    }
    List<Role> needed =
        node.role() == Role.FRONTEND ? List.of(Role.CATALOG, Role.ORDER) : List.of(node.role());
    List<String> groups = new ArrayList<>();
    List<Node> missing = new ArrayList<>();
    for (Role role : needed) {
      List<Node> members = config.nodes(role).reversed();
      List<Node> down =
          members.stream().filter(member -> !member.equals(node) && !running.test(member)).toList();
      if (members.size() - down.size() <= members.size() / 2) {
        groups.add(
            members.size() == 1
                ? "the node " + members.getFirst().name()
                : "a majority of the " + plural(role));
        missing.addAll(down);
      } else if (role == node.role() && status.term() == null && !down.isEmpty()) {
        // A replica without files needs all other replicas, not just a majority: it first asks each
        // of them whether the group is new.
        groups.add("the other " + plural(role) + " to begin their group");
        missing.addAll(down);
      }
    }
    if (!missing.isEmpty()) {
      return new WaitReason(
          "waits for " + enumerate(groups) + "; " + absence(missing, stopped), missing);
    }
    return new WaitReason(withoutMissingNodes(node, status), List.of());
  }

  /**
   * Finds out what a joining replica waits for. Such a replica must first copy the data of its
   * group, and does not listen on its port until then, so it has no status.
   */
  public static WaitReason ofJoining(
      StoreConfig config, Node node, Predicate<Node> running, Predicate<Node> stopped) {
    List<Node> missing =
        config.nodes(node.role()).reversed().stream()
            .filter(other -> !other.equals(node) && !running.test(other))
            .toList();
    return new WaitReason(
        "joins its group, and "
            + (missing.isEmpty()
                ? "waits for the data of its leader"
                : "waits for all other " + plural(node.role()) + "; " + absence(missing, stopped)),
        missing);
  }

  /**
   * Describes the missing nodes, for example "order-1 does not run; order-2 does not answer". A
   * node that is not known to be stopped is described as not answering, because it may be slow,
   * starting, cut off by the network, or using a certificate that does not match.
   */
  public static String absence(List<Node> missing, Predicate<Node> stopped) {
    List<String> parts = new ArrayList<>();
    for (boolean isStopped : List.of(true, false)) {
      List<String> names =
          missing.stream().filter(node -> stopped.test(node) == isStopped).map(Node::name).toList();
      if (!names.isEmpty()) {
        parts.add(
            enumerate(names)
                + (names.size() == 1 ? " does not " : " do not ")
                + (isStopped ? "run" : "answer"));
      }
    }
    return String.join("; ", parts);
  }

  private static String withoutMissingNodes(Node node, NodeStatus status) {
    if (node.role() == Role.FRONTEND) {
      return "waits until the catalog and the leader of the order replicas answer";
    }
    String leader = status.leader();
    if (leader == null) {
      return "waits until the " + plural(node.role()) + " have elected a leader";
    }
    return leader.equals(node.name()) ? "prepares to lead" : "catches up with " + leader;
  }

  private static String plural(Role role) {
    return role == Role.ORDER ? "order replicas" : "catalog replicas";
  }

  /** Joins words with commas and "and". */
  public static String enumerate(List<String> words) {
    int last = words.size() - 1;
    return last < 1
        ? String.join("", words)
        : String.join(", ", words.subList(0, last)) + " and " + words.get(last);
  }
}
