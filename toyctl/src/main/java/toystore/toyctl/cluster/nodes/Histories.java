package toystore.toyctl.cluster.nodes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Finds replicas that can never form one group because they belong to different histories. This
 * happens, for example, if one host has missed a restore.
 *
 * @param groups for each replica that has answered, its description of the group and the history to
 *     which it belongs
 */
public record Histories(StoreConfig config, Map<Node, MemberGroup> groups) {
  private static final List<Role> ROLES = List.of(Role.ORDER, Role.CATALOG);

  /** Asks each replica among these nodes to which group and history it belongs. */
  public static Histories read(StoreConfig config, List<Node> nodes, Duration timeout)
      throws InterruptedException {
    StatusClient client = new StatusClient(config);
    Map<Node, MemberGroup> groups = new LinkedHashMap<>();
    ParallelTasks.forEach(
            nodes.stream().filter(node -> node.role() != Role.FRONTEND).toList(),
            node -> client.group(node, timeout))
        .forEach((node, answer) -> answer.ifPresent(group -> groups.put(node, group)));
    return new Histories(config, groups);
  }

  /**
   * Returns warnings that describe each conflict and its remedy. The list is empty if the replicas
   * of each group have the same history.
   */
  public List<String> warnings() {
    Node catalog = config.nodes(Role.CATALOG).getFirst();
    if (config.nodes(Role.CATALOG).size() == 1
        && groups.containsKey(catalog)
        && majority(Role.ORDER).isEmpty()
        && answers(Role.ORDER)
            .map(MemberGroup::founding)
            .anyMatch(one -> !one.agreed() && !one.isPrefixOf(of(catalog).founding()))) {
      return List.of(
          "the restored order replicas wait for the only catalog, which was not restored to"
              + " the same restore point. Stop the nodes on "
              + catalog.host()
              + ", move its data directory away, and restore it to that point too");
    }
    List<String> warnings = new ArrayList<>();
    groups.keySet().stream()
        .map(Node::host)
        .distinct()
        .forEach(host -> outsidersOn(host).ifPresent(warnings::add));
    ROLES.stream()
        .filter(role -> majority(role).isEmpty())
        .filter(
            role -> !answers(role).allMatch(one -> answers(role).allMatch(one::isCompatibleWith)))
        .findFirst()
        .ifPresent(role -> warnings.add(withoutMajority(role)));
    return Collections.unmodifiableList(warnings);
  }

  /**
   * Returns a warning about the replicas of this host whose history differs from that of their
   * group's majority, or empty if the host has no such replica.
   */
  public Optional<String> outsidersOn(String host) {
    List<Node> outsiders =
        ROLES.stream()
            .flatMap(role -> config.nodes(role).stream())
            .filter(node -> node.host().equals(host) && isOutsider(node))
            .toList();
    if (outsiders.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = outsiders.stream().map(Node::name).toList();
    String operands = String.join(" ", names);
    boolean sameMembers =
        outsiders.stream()
            .allMatch(
                node -> majority(node.role()).orElseThrow().members().equals(of(node).members()));
    return Optional.of(
        WaitReason.enumerate(names)
            + " cannot take part in the store, because "
            + (of(outsiders.getFirst()).founding().agreed()
                ? "the other replicas have another history, as after a restore that this host has"
                    + " missed. To join them, it must give up what only it has. "
                : "the other replicas were not restored to the same restore point. To return"
                    + " to that point, restore it on the other hosts too. To keep their history,"
                    + " give this restore up. ")
            + onlyReplicaOn(host, outsiders)
            + (sameMembers
                ? "On " + host + ", run 'toyctl heal " + operands + "'"
                : "The two histories also have different nodes. So stop that host, move its data"
                    + " directory away, and unpack there what 'toyctl config pack "
                    + host
                    + "' writes on another host. On "
                    + host
                    + ", run 'toyctl heal "
                    + operands
                    + " && toyctl up'"));
  }

  /**
   * Returns an extra warning if the host has exactly one replica besides the outsiders, and that
   * replica is the only member of its group, such as a single catalog. Otherwise returns an empty
   * string.
   *
   * <p>That replica has no majority with which its history could be compared. But all other
   * replicas on its host have the wrong history, so it must have the wrong history too.
   *
   * @param outsiders the replicas of this host whose history differs from that of their group's
   *     majority
   */
  private String onlyReplicaOn(String host, List<Node> outsiders) {
    List<Node> others =
        groups.keySet().stream()
            .filter(node -> node.host().equals(host) && !outsiders.contains(node))
            .toList();
    if (others.size() != 1 || config.nodes(others.getFirst().role()).size() > 1) {
      return "";
    }
    return "No heal can replace the data of "
        + others.getFirst().name()
        + ", so the store sells from a wrong stock. Close your shop, and "
        + (others.getFirst().role() == Role.CATALOG
            ? "restore the catalog alone (docs/reference/restores.md) before the next step. "
            : "restore all hosts to the same restore point instead of the next step. ");
  }

  public boolean isOutsider(Node node) {
    return groups.containsKey(node)
        && majority(node.role()).filter(store -> !store.isCompatibleWith(of(node))).isPresent();
  }

  /**
   * Returns the answer of one replica that belongs to the majority of its group, or empty if there
   * is no majority. Replicas that begin a history together agree on a group id. A majority exists
   * if more than half of the replicas of this role have agreed on the same id.
   */
  private Optional<MemberGroup> majority(Role role) {
    List<MemberGroup> begun = answers(role).filter(one -> one.founding().agreed()).toList();
    return begun.stream()
        .filter(one ->
            2 * begun.stream().filter(one::isCompatibleWith).count() > config.nodes(role).size())
        .findFirst();
  }

  private String withoutMajority(Role role) {
    List<String> parts = answers(role).map(one -> one.node() + describe(one)).sorted().toList();
    return "the replicas have different histories, and none has a majority: "
        + String.join("; ", parts)
        + ". Start the other hosts. If that does not help, stop the store, move its data away on"
        + " all hosts, and restore each host to the same restore point";
  }

  private static String describe(MemberGroup replica) {
    if (replica.founding().agreed()) {
      return " has the history " + replica.group().toString().substring(0, 8);
    }
    return replica.founding().restored()
        ? " was restored with " + replica.founding().moment()
        : " has no files";
  }

  private Stream<MemberGroup> answers(Role role) {
    return groups.keySet().stream().filter(node -> node.role() == role).map(this::of);
  }

  private MemberGroup of(Node node) {
    return Objects.requireNonNull(groups.get(node));
  }
}
