package toystore.lab.store;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.reader.UnicodeReader;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.settings.YamlFile;

/**
 * Writes the settings files of a {@link ThrowawayStore}: one file for this process, which controls
 * the store, and one file for each node.
 */
final class SettingsFiles {
  private static final String HOST = "127.0.0.1";

  /**
   * The port offset that this class gives the first node; the further nodes get the following
   * offsets. A node's HTTP port is the store's port base (its lowest port) plus the node's offset.
   *
   * <p>Smaller offsets stay free for nodes that {@link StoreConfig} adds by itself. It adds nodes
   * if the setting {@code catalog.replicas} or {@code frontends} asks for more nodes than the list
   * {@code nodes} contains.
   */
  private static final int MIN_PORT_OFFSET = 30;

  private final ThrowawayStorePlan plan;
  private final Path directory;

  SettingsFiles(ThrowawayStorePlan plan, Path directory) {
    this.plan = plan;
    this.directory = directory;
  }

  /**
   * Returns the nodes of the store, based on the plan's settings file. The number of front ends is
   * the number in the plan or the setting {@code frontends}, whichever is larger. All nodes run on
   * this machine, even if the settings contain other hosts.
   */
  List<Node> plannedNodes() {
    StoreConfig config = StoreConfig.load(plan.configFile());
    // Lists at least as many front ends as the setting "frontends" requires. Otherwise each process
    // that loads the settings would add the missing front ends on its own.
    int wanted = Math.max(plan.frontEnds(), config.frontends());
    List<Node> nodes = new ArrayList<>();
    int frontEnds = 0;
    for (Node node : config.nodes()) {
      if (node.role() != Role.FRONTEND || ++frontEnds <= wanted) {
        add(nodes, node.name(), node.role(), node.id());
      }
    }
    for (int id = frontEnds + 1; id <= wanted; id++) {
      add(nodes, "frontend-" + id, Role.FRONTEND, id);
    }
    return List.copyOf(nodes);
  }

  private static void add(List<Node> nodes, String name, Role role, int id) {
    nodes.add(new Node(name, role, id, HOST, MIN_PORT_OFFSET + nodes.size()));
  }

  /** Writes the settings file of this process, and loads the settings from this file. */
  StoreConfig writeCommon(List<Node> nodes) throws IOException {
    Path file = directory.resolve("common.yaml");
    write(file, nodes);
    return StoreConfig.load(file);
  }

  /**
   * Writes the settings file of one node.
   *
   * @param nodes all nodes of the store, with the addresses at which {@code node} must reach them
   */
  void write(Node node, List<Node> nodes) throws IOException {
    write(of(node), nodes);
  }

  /** Returns the path of a node's settings file. */
  Path of(Node node) {
    return directory.resolve(node.name() + ".yaml");
  }

  private void write(Path file, List<Node> nodes) throws IOException {
    YAMLMapper yaml = new YAMLMapper();
    ObjectNode root = userSettings(yaml);
    ArrayNode array = root.putArray("nodes");
    for (Node node : nodes) {
      array
          .addObject()
          .put("name", node.name())
          .put("role", node.role().name().toLowerCase(Locale.ROOT))
          .put("id", node.id())
          .put("host", node.host())
          .put("port-offset", node.portOffset());
    }
    for (Map.Entry<String, String> setting : plan.settings().entrySet()) {
      String key = setting.getKey();
      int dot = key.indexOf('.');
      if (dot < 0) {
        root.put(key, setting.getValue());
      } else {
        root.withObject("/" + key.substring(0, dot))
            .put(key.substring(dot + 1), setting.getValue());
      }
    }
    Files.write(file, yaml.writeValueAsBytes(root));
  }

  private ObjectNode userSettings(YAMLMapper yaml) throws IOException {
    Path file = plan.configFile();
    if (file == null) {
      return yaml.createObjectNode();
    }
    try (Reader in = new UnicodeReader(Files.newInputStream(file))) {
      return yaml.valueToTree(YamlFile.read(in, file.toString()));
    }
  }
}
