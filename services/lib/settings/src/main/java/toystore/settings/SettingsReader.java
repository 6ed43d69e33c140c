package toystore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;
import toystore.db.log.files.BoundedInput;
import toystore.internal.text.FailureText;

/**
 * Reads settings from several sources one after the other. Each source overrides values from
 * earlier sources.
 */
final class SettingsReader {
  /**
   * The settings of earlier releases that have no effect in this release, each with advice for the
   * user. An entry is never deleted from this map, because old backups and data directories can
   * still contain the setting.
   *
   * <p>An obsolete setting causes a warning instead of an error. This also matters during an
   * upgrade, when nodes of the old and the new release share one settings file.
   */
  private static final Map<String, String> OBSOLETE =
      Map.of(
          "jvm.linux",
          "move the options that you need to jvm.common",
          "office.amounts",
          "the store always allows refunds of an amount or in cash, so your shop pays back too much unless it obeys amount and pay_back; delete the setting once all nodes are upgraded");

  /**
   * Matches, in the form NAME=VALUE, the environment variables that Kubernetes and Docker links
   * generate for a service whose name begins with "toystore". These variables have the same prefix
   * as the store's own variables, but must be ignored.
   *
   * <p>A variable that ends in {@code _PORT} matches only if its value is a URL such as {@code
   * tcp://...}. If the value is a plain number, a user has probably tried to set a port, and the
   * variable is reported as an unknown setting.
   */
  private static final Pattern CONTAINER_VARIABLE =
      Pattern.compile(
          "\\w+_(SERVICE_(HOST|PORT(_\\w+)?)=|PORT=(tcp|udp|sctp)://|PORT_\\d+_(TCP|UDP|SCTP)\\w*="
              + "|NAME=/|ENV_\\w+=).*",
          Pattern.DOTALL);

  private static final BoundedInput INPUT = new BoundedInput("a settings file", 1);

  private final Map<String, @Nullable Object> tree;
  private final List<String> warnings = new ArrayList<>();
  private NodeChanges changes = NodeChanges.NONE;

  private SettingsReader(Map<String, @Nullable Object> tree) {
    this.tree = tree;
  }

  /**
   * Reads the default settings, from the file {@code toystore.yaml} that is shipped with the store.
   */
  static SettingsReader shipped() {
    try (InputStream in = SettingsReader.class.getResourceAsStream("toystore.yaml")) {
      if (in == null) {
        throw new IllegalStateException("toystore.yaml is missing from the distribution");
      }
      return new SettingsReader(
          YamlFile.read(new InputStreamReader(in, UTF_8), "the shipped toystore.yaml"));
    } catch (IOException e) {
      throw new IllegalStateException("the shipped toystore.yaml is unreadable", e);
    }
  }

  StoreConfig config() {
    return RecordBinder.bind(SettingsFile.class, tree).config(warnings, changes);
  }

  /** Overrides settings with the values recorded in the data directory of a store. */
  SettingsReader overriddenBy(RecordedSettings recorded) {
    changes = recorded.changes();
    tree.put("cluster", recorded.cluster());
    RecordBinder.keys(tree.get("catalog"), "catalog")
        .put("replicas", Integer.toString(recorded.catalogReplicas()));
    RecordBinder.keys(tree.get("replication"), "replication")
        .put("engine", EngineChange.name(recorded.engine()));
    RecordBinder.keys(tree.get("security"), "security")
        .put("certificates", recorded.certificates());
    if (!recorded.nodes().isEmpty()) {
      tree.put("nodes", recorded.listedNodes());
    }
    return this;
  }

  /** Overrides settings with the values in a user's file. */
  SettingsReader overriddenBy(Path file) {
    try {
      Reader in = new UnicodeReader(new ByteArrayInputStream(INPUT.bytes(file)));
      overlay(tree, YamlFile.read(in, file.toString()), "", file.toString());
      return this;
    } catch (IOException e) {
      throw new ConfigException(file + ": " + FailureText.reason(e), e);
    }
  }

  private void overlay(
      Map<String, @Nullable Object> known,
      Map<String, @Nullable Object> given,
      String prefix,
      String source) {
    given.forEach((name, value) -> {
      String key = prefix + name;
      if (warnIfObsolete(key, source)) {
        return;
      }
      if (!known.containsKey(name) && !hasObsoleteKeys(key)) {
        throw new ConfigException(source + ": unknown key '" + key + "'");
      }
      Object shipped = known.getOrDefault(name, Map.of());
      if (shipped instanceof Map) {
        if (value == null) {
          // The section is empty, or all its settings are commented out.
          return;
        }
        Map<String, @Nullable Object> inner = RecordBinder.keys(shipped, key);
        overlay(inner, keys(value, key, source), key + ".", source);
      } else {
        known.put(name, value);
      }
    });
  }

  private static Map<String, @Nullable Object> keys(
      @Nullable Object value, String key, String source) {
    try {
      return RecordBinder.keys(value, key);
    } catch (ConfigException e) {
      throw new ConfigException(source + ": " + e.getMessage(), e);
    }
  }

  /**
   * Overrides settings with the values of environment variables such as {@code
   * TOYSTORE_CACHE_SIZE}.
   */
  SettingsReader overriddenBy(Map<String, String> environment) {
    environment.forEach((name, value) -> {
      if (name.startsWith(StoreConfig.ENVIRONMENT_PREFIX)
          && !CONTAINER_VARIABLE.matcher(name + "=" + value).matches()) {
        String suffix =
            name.substring(StoreConfig.ENVIRONMENT_PREFIX.length()).toLowerCase(Locale.ROOT);
        String key =
            Stream.concat(keys(tree, ""), OBSOLETE.keySet().stream())
                .filter(k -> k.replace('.', '_').replace('-', '_').equals(suffix))
                .findFirst()
                .orElse("");
        if (!warnIfObsolete(key, "environment variable " + name) && !override(tree, key, value)) {
          throw new ConfigException(
              "environment variable " + name + ": no setting with a single value has this name");
        }
      }
    });
    return this;
  }

  /** Lists all settings, and the last source that changed each of them. */
  static List<StoreConfig.Setting> explain(
      @Nullable Path remembered,
      @Nullable Path file,
      @Nullable RecordedSettings recorded,
      Properties properties,
      Map<String, String> environment) {
    SettingsReader reader = shipped();
    Map<String, StoreConfig.Setting> settings = new LinkedHashMap<>();
    reader.explain("default", settings);
    if (remembered != null) {
      reader.overriddenBy(remembered).explain(remembered.toString(), settings);
    }
    if (recorded != null) {
      reader.overriddenBy(recorded).explain("data directory", settings);
    }
    if (file != null) {
      reader.overriddenBy(file).explain(file.toString(), settings);
    }
    reader.overriddenBy(environment).explain("environment", settings);
    reader.overriddenBy(properties).explain("system property", settings);
    return List.copyOf(settings.values());
  }

  private void explain(String source, Map<String, StoreConfig.Setting> settings) {
    keys(tree, "")
        .forEach(key -> {
          Object value = value(key);
          StoreConfig.Setting before = settings.get(key);
          if (before == null || !Objects.equals(before.value(), value)) {
            settings.put(key, new StoreConfig.Setting(key, value, source));
          }
        });
  }

  private @Nullable Object value(String key) {
    int dot = key.indexOf('.');
    return dot < 0
        ? tree.get(key)
        : RecordBinder.keys(tree.get(key.substring(0, dot)), key).get(key.substring(dot + 1));
  }

  private static Stream<String> keys(Map<String, @Nullable Object> tree, String prefix) {
    return tree.entrySet().stream()
        .flatMap(entry -> {
          String key = prefix + entry.getKey();
          return entry.getValue() instanceof Map
              ? keys(RecordBinder.keys(entry.getValue(), key), key + ".")
              : Stream.of(key);
        });
  }

  /**
   * Overrides settings with the values of system properties such as {@code toystore.cache.size}.
   */
  SettingsReader overriddenBy(Properties properties) {
    for (String name : properties.stringPropertyNames()) {
      if (name.startsWith(StoreConfig.PROPERTY_PREFIX)) {
        String key = name.substring(StoreConfig.PROPERTY_PREFIX.length());
        if (!warnIfObsolete(key, "system property " + name)
            && !override(tree, key, properties.getProperty(name))) {
          throw new ConfigException("system property " + name + ": unknown key '" + key + "'");
        }
      }
    }
    return this;
  }

  /**
   * Sets the value of a setting. Returns false if the setting does not exist, or if it is a section
   * or a list.
   */
  private static boolean override(Map<String, @Nullable Object> tree, String key, String value) {
    int dot = key.indexOf('.');
    if (dot >= 0) {
      String first = key.substring(0, dot);
      return tree.get(first) instanceof Map
          && override(RecordBinder.keys(tree.get(first), first), key.substring(dot + 1), value);
    }
    Object old = tree.get(key);
    if (!tree.containsKey(key) || old instanceof Map || old instanceof List) {
      return false;
    }
    tree.put(key, value);
    return true;
  }

  private static boolean hasObsoleteKeys(String section) {
    return OBSOLETE.keySet().stream().anyMatch(key -> key.startsWith(section + "."));
  }

  /** Returns whether a setting is obsolete, and records a warning if it is. */
  private boolean warnIfObsolete(String key, String source) {
    String advice = OBSOLETE.get(key);
    if (advice != null) {
      warnings.add(source + ": the setting '" + key + "' has no effect any more; " + advice);
    }
    return advice != null;
  }
}
