package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a store, their hosts and their ports.
 *
 * @param portBase the HTTP port of a node is this number plus the port offset of the node
 * @param nodes the nodes that the settings list, and the nodes that the settings {@code frontends}
 *     and {@code catalog.replicas} add
 * @param changes the nodes that were added or removed since the store's first start. These changes
 *     are already applied to {@code nodes}
 */
public record Topology(int portBase, List<Node> nodes, NodeChanges changes) {
  /**
   * The error message with which commands refuse to put all catalog replicas on one host while
   * order replicas run on other hosts (see {@link #hasCatalogOnOneOfSeveralHosts}). A store that
   * already has this layout may keep it.
   */
  public static final String NEEDS_CATALOGS =
      "a store on several hosts needs catalog replicas on several hosts, because it would sell from old stock if their only host missed a restore";

  /** The host names and addresses that all refer to this computer. */
  private static final Set<String> THIS_HOST =
      Set.of("localhost", "127.0.0.1", "::1", "0.0.0.0", "::");

  private static final int RAFT_OFFSET = 100;
  private static final int OBSERVE_OFFSET = 200;

  /**
   * The number, for each role, that is added to the id of a new node to get the node's port offset.
   * For example, catalog-2 has port offset 7, frontend-2 has port offset 12, and order-4 has port
   * offset 34.
   */
  private static final Map<Role, Integer> ADDED_OFFSETS =
      Map.of(Role.CATALOG, 5, Role.FRONTEND, 10, Role.ORDER, 30);

  private static final int MAX_FRONTENDS = 16;

  /**
   * A node of the store: a front end or a replica.
   *
   * @param host an IPv4 address, an IPv6 address without brackets, or a host name
   */
  public record Node(String name, Role role, int id, String host, int portOffset) {
    public Node {
      require(
          name.matches("[a-z][a-z0-9-]{0,30}"), "nodes: '" + name + "' is not a valid node name");
      require(id > 0, "nodes: the id of " + name + " must be at least 1");
      require(
          portOffset >= 0 && portOffset < 100,
          "nodes: the port-offset of " + name + " must be from 0 to 99");
      host = HostName.check(host, name);
    }

    /** Returns {@code host:port} as it is written in a URL (RFC 3986 section 3.2). */
    public String address(int port) {
      return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
  }

  public Topology {
    require(portBase >= 1 && portBase <= 65_000, "port-base must be from 1 to 65000");
    nodes = List.copyOf(nodes);
    Set<Object> seen = new HashSet<>();
    for (Node node : nodes) {
      require(
          !changes.removes(node.name()),
          "nodes: " + node.name() + " was removed, and its name cannot be used again");
      require(seen.add(node.name()), "nodes: the name " + node.name() + " is used twice");
      require(
          seen.add(node.host() + ":" + node.portOffset()),
          "nodes: port-offset "
              + node.portOffset()
              + " on "
              + node.host()
              + " is used twice; the second node is "
              + node.name());
      require(
          seen.add(node.role() + "/" + node.id()),
          "nodes: id " + node.id() + " is used twice among the " + word(node.role()) + " nodes");
    }
    for (Role role : Role.values()) {
      require(
          nodes.stream().anyMatch(node -> node.role() == role),
          "nodes: there is no " + word(role) + " node");
    }
  }

  private static String word(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the listed nodes plus as many default nodes as are needed to reach the given numbers of
   * catalog replicas and front ends. A default node runs on the host of the first listed node with
   * the same role. It gets the lowest unused id from 2 upward whose default name, such as {@code
   * catalog-2}, is unused too.
   */
  static List<Node> complete(
      List<Node> listed, int catalogReplicas, int frontends, NodeChanges changes) {
    require(
        frontends >= 1 && frontends <= MAX_FRONTENDS,
        "frontends must be from 1 to " + MAX_FRONTENDS);
    // The setting catalog.replicas is the number of catalog replicas at the first start. So include
    // the replicas that were removed since then when comparing with that number. Otherwise
    // addMissing would add a default node for each removed replica.
    List<Node> first =
        addMissing(changes.withFirstNodes(listed), Role.CATALOG, catalogReplicas, changes);
    return addMissing(changes.applyTo(first), Role.FRONTEND, frontends, changes);
  }

  private static List<Node> addMissing(
      List<Node> listed, Role role, int count, NodeChanges changes) {
    List<Node> nodes = new ArrayList<>(listed);
    List<Node> ofRole = new ArrayList<>(listed.stream().filter(n -> n.role() == role).toList());
    for (int id = 2; !ofRole.isEmpty() && ofRole.size() < count; id++) {
      Node added = newNode(role, id, ofRole.getFirst().host());
      boolean used =
          nodes.stream()
              .anyMatch(
                  n -> n.name().equals(added.name()) || (n.role() == role && n.id() == added.id()));
      if (!used && !changes.removes(added.name())) {
        nodes.add(added);
        ofRole.add(added);
      }
    }
    return nodes;
  }

  /**
   * Creates a node that the settings do not list, with the default name and port offset for its
   * role and id.
   */
  public static Node newNode(Role role, int id, String host) {
    return new Node(
        word(role) + "-" + id, role, id, host, ADDED_OFFSETS.getOrDefault(role, 0) + id);
  }

  /**
   * Returns the replica that {@code toyctl member add} would add under this name, or null if the
   * name is not of the form {@code order-N} or {@code catalog-N}.
   */
  public @Nullable Node newReplica(String name) {
    if (!name.matches("(order|catalog)-[1-9][0-9]?")) {
      return null;
    }
    Role role = name.startsWith("order") ? Role.ORDER : Role.CATALOG;
    return newNode(
        role,
        Integer.parseInt(name.substring(name.indexOf('-') + 1)),
        nodes(role).getFirst().host());
  }

  /** Returns an id that is higher than the ids of all current and removed nodes with this role. */
  private int nextId(Role role) {
    return 1
        + Stream.concat(nodes.stream(), changes.removed().stream())
            .filter(node -> node.role() == role)
            .mapToInt(Node::id)
            .max()
            .orElse(0);
  }

  public boolean isOnOneHost() {
    return hostsOf(Set.of(Role.values())) == 1;
  }

  /**
   * Returns whether all catalog replicas are on one host while an order replica is on another host.
   */
  public boolean hasCatalogOnOneOfSeveralHosts() {
    return hostsOf(Set.of(Role.CATALOG)) == 1 && hostsOf(Set.of(Role.CATALOG, Role.ORDER)) > 1;
  }

  private long hostsOf(Set<Role> roles) {
    return nodes.stream()
        .filter(node -> roles.contains(node.role()))
        .map(node -> THIS_HOST.contains(node.host()) ? "" : node.host())
        .distinct()
        .count();
  }

  /** Returns the default name for the next node that is added with this role. */
  public String nextName(Role role) {
    return word(role) + "-" + nextId(role);
  }

  /**
   * Returns a node on {@code host} that has the same role and ports as {@code old}, for example to
   * replace {@code old}. If the store has already added a node with this role, host and ports,
   * returns that node. Otherwise returns a new node with the next free id.
   */
  public Node successor(Node old, String host) {
    Node next =
        new Node(nextName(old.role()), old.role(), nextId(old.role()), host, old.portOffset());
    return nodes(old.role()).stream()
        .filter(changes.added()::contains)
        .filter(node -> node.host().equals(next.host()) && node.portOffset() == next.portOffset())
        .findFirst()
        .orElse(next);
  }

  /** Returns the nodes with the given role, sorted from the highest id to the lowest. */
  List<Node> nodes(Role role) {
    return nodes.stream()
        .filter(node -> node.role() == role)
        .sorted((one, other) -> Integer.compare(other.id(), one.id()))
        .toList();
  }

  /** Finds a node by name. Throws {@link ConfigException} if no node has this name. */
  Node node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new ConfigException(
                "there is no node '"
                    + name
                    + (changes.removes(name) ? "' any more" : "'")
                    + (changes.lost().contains(name) ? ": " + NodeChanges.LOST_HOST_ADVICE : "")
                    + "; the nodes are "
                    + String.join(", ", nodes.stream().map(Node::name).toList())));
  }

  int httpPort(Node node) {
    return portBase + node.portOffset();
  }

  int raftPort(Node node) {
    return httpPort(node) + RAFT_OFFSET;
  }

  int observePort(Node node) {
    return httpPort(node) + OBSERVE_OFFSET;
  }
}
