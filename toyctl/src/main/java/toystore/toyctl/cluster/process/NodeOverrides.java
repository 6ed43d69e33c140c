package toystore.toyctl.cluster.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * The launch options that can differ from node to node: the settings file, environment variables,
 * and replacement classes.
 */
public interface NodeOverrides {
  /**
   * Returns the settings file that the node reads, or null if the node uses only the default
   * settings.
   */
  @Nullable Path settings(Node node);

  /** The environment variables of the node's process, in addition to the variables of toyctl. */
  Map<String, String> environment(Node node);

  /** Directories whose classes take precedence over the classes of the distribution. */
  default List<Path> classes(Node node) {
    return List.of();
  }

  /**
   * Whether the node also reads settings from the environment variables of toyctl, such as {@code
   * TOYSTORE_CACHE_SIZE}.
   */
  default boolean inheritsSettings() {
    return true;
  }

  /** Returns overrides with the same settings file for all nodes, and no environment variables. */
  static NodeOverrides sameFor(@Nullable Path configFile) {
    return new SameForAll(configFile, true, Map.of());
  }

  /** Does the same as {@link #sameFor}, but all nodes use this engine, whatever the file says. */
  static NodeOverrides withEngine(@Nullable Path configFile, Engine engine) {
    return new SameForAll(
        configFile,
        true,
        Map.of(StoreConfig.ENVIRONMENT_PREFIX + "REPLICATION_ENGINE", EngineChange.name(engine)));
  }

  /**
   * Returns overrides with the same settings file for all nodes. The nodes read no settings from
   * the environment variables of toyctl.
   */
  static NodeOverrides only(Path configFile) {
    return new SameForAll(configFile, false, Map.of());
  }

  /** The same settings file and variables for all nodes. */
  record SameForAll(@Nullable Path file, boolean inheritsSettings, Map<String, String> variables)
      implements NodeOverrides {
    @Override
    public @Nullable Path settings(Node node) {
      return file;
    }

    @Override
    public Map<String, String> environment(Node node) {
      return variables;
    }
  }
}
