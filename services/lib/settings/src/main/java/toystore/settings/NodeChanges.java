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
 * The nodes that a store has gained and lost since its first start. They take precedence over the
 * settings, so that no settings file has to change. Each host keeps them in {@code nodes.json}.
 *
 * <p>Both lists only grow, and the name of a removed node is never used again. So hosts can
 * exchange what they know in any order, and an outdated host cannot undo a change. The lists only
 * say where nodes run; the log of a group decides which replicas count for a majority.
 *
 * <p>A replica is listed as added before it votes, and as removed after its removal is committed.
 * So the files always name at least the members.
 *
 * <p>With certificates, nodes refuse the messages of lost nodes. A front end asks the other hosts
 * once before it serves, to learn whether it is lost.
 *
 * <p>{@code toyctl} sends a change to each replica that answers, and every 2 s each node asks a
 * replica of another host. A node that learns of its own removal stops.
 *
 * @param added the added nodes, also those that were removed later
 * @param lost the names of the removed nodes that {@code toyctl recover} has left behind. Their
 *     groups never agreed to this, so they may still take themselves for the store
 */
public record NodeChanges(
    List<Node> added,
    List<Node> removed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> lost) {
  public static final NodeChanges NONE = new NodeChanges(List.of(), List.of(), List.of());

  /** What the operator of a host with {@link #lost} nodes must know. */
  public static final String LEFT_BEHIND =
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

  /** The nodes that {@link #lost} names. */
  public List<Node> lostNodes() {
    return removed.stream().filter(node -> lost.contains(node.name())).toList();
  }

  /** These changes together with others. */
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
    return names(removed, name);
  }

  /** Whether a node with this role was added or removed. */
  public boolean concern(Role role) {
    return union(added, removed).stream().anyMatch(node -> node.role() == role);
  }

  /** The listed nodes after these changes. Applying the changes again has no effect. */
  List<Node> applyTo(List<Node> listed) {
    List<Node> nodes = new ArrayList<>(listed);
    nodes.removeIf(node -> names(added, node.name()));
    nodes.addAll(added);
    nodes.removeIf(node -> removes(node.name()));
    return nodes;
  }

  /** The listed nodes, and the removed nodes that the store had at its first start. */
  List<Node> withFirstNodes(List<Node> listed) {
    List<Node> nodes = new ArrayList<>(listed);
    for (Node node : removed) {
      if (!names(added, node.name()) && !names(nodes, node.name())) {
        nodes.add(node);
      }
    }
    return nodes;
  }

  private static boolean names(List<Node> nodes, String name) {
    return nodes.stream().anyMatch(node -> node.name().equals(name));
  }

  /** The path of the file in a data directory. */
  public static Path file(Path data) {
    return data.resolve("nodes.json");
  }

  /** Reads the changes that a host knows. */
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
   * Adds these changes durably to those in a data directory. If two processes do so at once, one
   * can overwrite the changes of the other. Each node therefore repeats this call periodically.
   */
  public void recordIn(Path data) throws IOException {
    NodeChanges found = read(data);
    if (!found.includes(this)) {
      DurableFiles.replaceShared(file(data), Json.toJson(found.and(this)));
    }
  }
}
