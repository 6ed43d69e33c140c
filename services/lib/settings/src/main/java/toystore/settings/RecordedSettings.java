package toystore.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;

/**
 * The settings that are fixed at the first start of a store, or that only toyctl commands may
 * change afterwards. The file {@code cluster.json} in the data directory records these settings, so
 * that later commands need no settings file.
 *
 * @param frontends the largest number of front ends that the store has had
 * @param catalogReplicas the value of the setting {@code catalog.replicas}
 * @param engine the value of the setting {@code replication.engine}
 * @param certificates the value of the setting {@code security.certificates}
 * @param nodes all nodes of the store, or an empty list if an early release wrote the file
 * @param changedMembers whether {@code toyctl member} has changed the order replicas since the
 *     first start
 * @param changes the nodes that were added or removed since the first start. They are stored
 *     separately in {@code nodes.json}, and are already applied to {@code nodes}
 */
public record RecordedSettings(
    String cluster,
    int portBase,
    int frontends,
    int catalogReplicas,
    ReplicationSettings.Engine engine,
    String certificates,
    List<Topology.Node> nodes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean changedMembers,
    @JsonIgnore NodeChanges changes) {
  /** The default values of the JSON fields that early releases did not write. */
  private static final Map<String, Object> DEFAULTS =
      Map.of(
          "frontends",
          "1",
          "catalog-replicas",
          "1",
          "engine",
          "builtin",
          "certificates",
          "",
          "nodes",
          List.of(),
          "changed-members",
          "false",
          "changes",
          Map.of("added", List.of(), "removed", List.of(), "lost", List.of()));

  public RecordedSettings {
    nodes = List.copyOf(nodes.isEmpty() ? nodes : changes.applyTo(nodes));
  }

  /** Returns the settings to record at the first start of a store. */
  public static RecordedSettings of(StoreConfig config) {
    return new RecordedSettings(
        config.cluster(),
        config.portBase(),
        config.frontends(),
        config.catalog().replicas(),
        config.replication().engine(),
        config.security().certificates(),
        config.nodes(),
        false,
        config.topology().changes());
  }

  /** Returns a copy of these settings in which {@code changedMembers} is true. */
  public RecordedSettings withChangedMembers() {
    return with(true, changes);
  }

  private RecordedSettings with(boolean changedMembers, NodeChanges changes) {
    return new RecordedSettings(
        cluster,
        portBase,
        frontends,
        catalogReplicas,
        engine,
        certificates,
        nodes,
        changedMembers,
        changes);
  }

  /**
   * Returns {@code config} with its list of replicas corrected to match the recorded replicas.
   *
   * <p>The two lists can differ. A settings file may already list a new replica that {@code toyctl
   * member add} has not added yet. It also still lists a removed replica until somebody deletes
   * that line. A replica that is in both lists keeps its address from {@code config}.
   */
  public StoreConfig withRecordedReplicas(StoreConfig config) {
    if (nodes.isEmpty() || !cluster.equals(config.cluster())) {
      return config;
    }
    List<Topology.Node> result = new ArrayList<>(config.nodes());
    result.removeIf(node -> isReplicaMissingIn(nodes, node));
    nodes.stream().filter(node -> isReplicaMissingIn(config.nodes(), node)).forEach(result::add);
    return config.withNodes(result);
  }

  private static boolean isReplicaMissingIn(List<Topology.Node> list, Topology.Node node) {
    return node.role() != Role.FRONTEND
        && list.stream().noneMatch(other -> other.name().equals(node.name()));
  }

  /** Returns the path of {@code cluster.json} in a data directory. */
  public static Path file(Path data) {
    return data.resolve("cluster.json");
  }

  /**
   * Reads the settings recorded in a data directory. Returns null if no store was ever started in
   * this directory, or if a power loss has emptied the file.
   *
   * @throws ConfigException if the file is invalid
   * @throws IOException if the file cannot be read
   */
  public static @Nullable RecordedSettings read(Path data) throws IOException {
    Path file = file(data);
    try {
      byte[] json = BoundedInput.NOTE.bytes(file);
      // After a power loss, a file that an early release wrote can be empty or full of zero bytes.
      if (new String(json, ISO_8859_1).trim().isEmpty()) {
        return null;
      }
      return parse(json, data);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /**
   * Parses the content of {@code cluster.json}, and applies the added and removed nodes that are
   * recorded in the data directory.
   */
  public static RecordedSettings parse(byte[] json, Path data) throws IOException {
    Reader in = new InputStreamReader(new ByteArrayInputStream(json), UTF_8.newDecoder());
    // The YAML parser can read the file, because JSON is a subset of YAML.
    Map<String, @Nullable Object> keys = new LinkedHashMap<>(DEFAULTS);
    YamlFile.read(in, file(data).toString())
        .forEach((key, value) -> keys.put(key.replace('_', '-'), value));
    RecordedSettings found = RecordBinder.bind(RecordedSettings.class, keys);
    return found.with(found.changedMembers, NodeChanges.read(data));
  }

  /**
   * A node as it is written to {@code cluster.json}, with the same field names as in a settings
   * file.
   */
  private record ListedNode(
      String name, Role role, int id, String host, @JsonProperty("port-offset") int portOffset) {}

  @JsonProperty("nodes")
  List<?> nodesInFile() {
    return nodes.stream()
        .map(n -> new ListedNode(n.name(), n.role(), n.id(), n.host(), n.portOffset()))
        .toList();
  }

  @JsonProperty("engine")
  String engineInFile() {
    return word(engine);
  }

  /** Returns the recorded nodes in the form that parsing a settings file would produce. */
  List<Object> listedNodes() {
    return nodes.stream()
        .<Object>map(node ->
            Map.of(
                "name", node.name(),
                "role", word(node.role()),
                "id", Integer.toString(node.id()),
                "host", node.host(),
                "port-offset", Integer.toString(node.portOffset())))
        .toList();
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
