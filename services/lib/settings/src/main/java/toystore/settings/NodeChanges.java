package toystore.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.internal.text.FailureText;
import toystore.settings.Topology.Node;

/**
 * The nodes that were added to a store or removed from it since its first start. These changes
 * override the list of nodes in the settings, so that no settings file has to be edited. Each host
 * keeps the changes in {@code nodes.json}.
 *
 * <p>The three lists of this record only grow, and the name of a removed node is never used again.
 * So hosts can merge their lists in any order, and an outdated host cannot undo a change. The lists
 * only say where nodes run. Which replicas may vote in a group is decided separately, by the
 * group's Raft log.
 *
 * <p>A replica is listed as added before it can vote, and as removed only after its removal is
 * committed. So the store's list of nodes, with these changes applied, always includes every member
 * of a group.
 *
 * <p>{@code toyctl} sends each change to all replicas that it can reach. In addition, each node
 * fetches the changes from a replica on another host every 2 s. A node that learns of its own
 * removal stops.
 *
 * <p>A node is <em>lost</em> if {@code toyctl recover} has removed it by force, in order to
 * continue the store on the last remaining host. The old Raft groups never agreed to that removal,
 * so lost nodes that come back may still act as if they were the store. If the store uses
 * certificates, the other nodes reject messages from lost nodes. Before a front end begins to
 * serve, it asks the other hosts once whether they list it as lost.
 *
 * @param added the added nodes, including those that were removed later
 * @param lost the names of the lost nodes, which are also listed in {@code removed}
 */
public record NodeChanges(
    List<Node> added,
    List<Node> removed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> lost) {
  public static final NodeChanges NONE = new NodeChanges(List.of(), List.of(), List.of());

  /** The message for the operator of a host whose nodes are {@link #lost}. */
  public static final String LOST_HOST_ADVICE =
      "the store was recovered from another host, without this one. Orders that only this host has are not in the store; 'toyctl backup create --stopped' saves them. Then run 'toyctl down', move the data directory away, and add the host again with 'toyctl member replace'";

  public NodeChanges {
    added = List.copyOf(added);
    removed = List.copyOf(removed);
    lost = lost.stream().distinct().sorted().toList();
  }

  public static NodeChanges adding(Node node) {
    return new NodeChanges(List.of(node), List.of(), List.of());
  }

  public static NodeChanges removing(Node node) {
    return new NodeChanges(List.of(), List.of(node), List.of());
  }

  public static NodeChanges losing(List<Node> nodes) {
    return new NodeChanges(List.of(), nodes, nodes.stream().map(Node::name).toList());
  }

  /** Returns the removed nodes whose names are in {@link #lost}. */
  public List<Node> lostNodes() {
    return removed.stream().filter(node -> lost.contains(node.name())).toList();
  }

  /** Returns the union of these changes and the given changes. */
  public NodeChanges and(NodeChanges other) {
    return new NodeChanges(
        union(added, other.added), union(removed, other.removed), union(lost, other.lost));
  }

  private static <T> List<T> union(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  public boolean includes(NodeChanges other) {
    return added.containsAll(other.added)
        && removed.containsAll(other.removed)
        && lost.containsAll(other.lost);
  }

  public boolean removes(String name) {
    return containsName(removed, name);
  }

  /** Returns whether a node with this role was added or removed. */
  public boolean concern(Role role) {
    return union(added, removed).stream().anyMatch(node -> node.role() == role);
  }

  /**
   * Applies these changes to a list of nodes, and returns the resulting list. This is idempotent.
   */
  List<Node> applyTo(List<Node> listed) {
    List<Node> nodes = new ArrayList<>(listed);
    nodes.removeIf(node -> containsName(added, node.name()));
    nodes.addAll(added);
    nodes.removeIf(node -> removes(node.name()));
    return nodes;
  }

  /**
   * Returns the given nodes, plus those of the store's original nodes that have been removed. An
   * original node is a node that the store had at its first start.
   */
  List<Node> withFirstNodes(List<Node> listed) {
    List<Node> nodes = new ArrayList<>(listed);
    for (Node node : removed) {
      if (!containsName(added, node.name()) && !containsName(nodes, node.name())) {
        nodes.add(node);
      }
    }
    return nodes;
  }

  private static boolean containsName(List<Node> nodes, String name) {
    return nodes.stream().anyMatch(node -> node.name().equals(name));
  }

  /** Returns the path of {@code nodes.json} in a data directory. */
  public static Path file(Path data) {
    return data.resolve("nodes.json");
  }

  /**
   * Reads the changes that are recorded in a data directory. Returns {@link #NONE} if the file does
   * not exist.
   */
  public static NodeChanges read(Path data) throws IOException {
    try {
      return parse(BoundedInput.NOTE.bytes(file(data)));
    } catch (NoSuchFileException _) {
      return NONE;
    } catch (IOException e) {
      throw new IOException(file(data) + ": " + FailureText.reason(e), e);
    }
  }

  /** Reads changes from JSON. Throws {@link IOException} if they are invalid. */
  public static NodeChanges parse(byte[] json) throws IOException {
    JsonNode tree = Json.tree(json);
    if (tree instanceof ObjectNode fields) {
      fields.putIfAbsent("lost", fields.arrayNode());
    }
    return Json.fromJson(Json.toJson(tree), NodeChanges.class);
  }

  /**
   * Merges these changes durably into the changes that are recorded in a data directory. If two
   * processes do so at once, one can overwrite the changes of the other. Each node therefore
   * repeats this call periodically.
   */
  public void recordIn(Path data) throws IOException {
    NodeChanges found = read(data);
    if (!found.includes(this)) {
      DurableFiles.replaceShared(file(data), Json.toJson(found.and(this)));
    }
  }
}
