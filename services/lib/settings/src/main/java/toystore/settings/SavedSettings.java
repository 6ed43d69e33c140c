package toystore.settings;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Generates the settings file with which a store can be created again, for example from a backup.
 * The file contains only the settings that differ from the defaults.
 */
public final class SavedSettings {
  private SavedSettings() {}

  /**
   * Returns the YAML text of the settings file.
   *
   * @param running the settings that the running nodes report, in the form of {@link
   *     StoreConfig#sharedValues}. They override the values in {@code config}
   */
  public static String text(StoreConfig config, Map<String, String> running) {
    StoreConfig shipped = SettingsReader.shipped().config();
    Map<String, String> defaults = values(shipped);
    Map<String, String> values = values(config);
    running.forEach(values::replace);
    // If catalog.replicas or frontends is larger than the number of listed nodes, the store adds
    // default nodes. Lower both values where needed, so that they do not bring back a node that was
    // removed.
    int catalogs =
        config.nodes(Role.CATALOG).size() < config.catalog().replicas()
            ? 1
            : config.catalog().replicas();
    int frontends = Math.min(config.frontends(), config.nodes(Role.FRONTEND).size());
    values.put("catalog.replicas", Integer.toString(catalogs));
    values.put("frontends", Integer.toString(frontends));
    values.entrySet().removeAll(defaults.entrySet());

    Map<String, Object> file = new LinkedHashMap<>();
    Map<String, Map<String, Object>> sections = new TreeMap<>();
    values.forEach((key, text) -> {
      String[] path = key.split("[.]", 2);
      Object value = value(text, String.valueOf(defaults.get(key)).equals("[]"));
      if (path.length == 1) {
        file.put(key, value);
      } else {
        sections.computeIfAbsent(path[0], _ -> new TreeMap<>()).put(path[1], value);
      }
    });
    file.putAll(sections);
    if (!config
        .nodes()
        .equals(Topology.complete(shipped.nodes(), catalogs, frontends, NodeChanges.NONE))) {
      file.put("nodes", config.nodes().stream().map(SavedSettings::listed).toList());
    }
    DumperOptions style = new DumperOptions();
    style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    return "# The settings of the store "
        + config.cluster()
        + " that differ from the defaults.\n"
        + (file.isEmpty() ? "" : new Yaml(style).dump(file));
  }

  private static Map<String, String> values(StoreConfig config) {
    Map<String, String> values = RecordBinder.values(config);
    values.keySet().removeIf(key -> key.matches("topology[.].*|warnings"));
    values.put("port-base", Integer.toString(config.portBase()));
    return values;
  }

  private static Object value(String text, boolean isList) {
    if (isList) {
      return List.of(text.substring(1, text.length() - 1).split(", ", -1));
    }
    if (text.matches("true|false")) {
      return Boolean.valueOf(text);
    }
    return text.matches("0|[1-9][0-9]{0,9}") ? Long.valueOf(text) : text;
  }

  private static Map<String, Object> listed(Topology.Node node) {
    Map<String, Object> keys = new LinkedHashMap<>();
    RecordBinder.values(node).forEach((key, text) -> keys.put(key, value(text, false)));
    return keys;
  }

  /**
   * Returns the settings that a restore would lose if it used the user's settings file {@code
   * given} instead of the backup's settings file {@code saved}. These settings have a non-default
   * value in {@code saved}, and neither {@code given} nor the environment of this process sets
   * them.
   *
   * <p>The result leaves out nodes and ports. It also leaves out the zone and the currency, for
   * which a restore has separate rules.
   */
  public static Map<String, String> omittedBy(Path given, Path saved) {
    Map<String, String> alone = values(StoreConfig.load(given));
    Map<String, String> together =
        values(
            SettingsReader.shipped()
                .overriddenBy(saved)
                .overriddenBy(given)
                .overriddenBy(System.getenv())
                .overriddenBy(System.getProperties())
                .config());
    together.entrySet().removeAll(alone.entrySet());
    together
        .keySet()
        .removeAll(List.of("port-base", "frontends", "catalog.replicas", "zone", "currency"));
    return together;
  }
}
