package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.backup.BackupFiles;
import toystore.runtime.cluster.NodeSettings;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.ConfigException;
import toystore.settings.Role;
import toystore.settings.SavedSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/** Collects the settings that a backup saves, and chooses the settings of a restored store. */
public final class BackupSettings {
  private static final Duration ANSWER_TIME = Duration.ofSeconds(5);

  /**
   * Matches the names of the vital settings: automatic restocking, which affects what is sold, and
   * the security settings, which affect who has access. A restore must not silently reset them to
   * their defaults.
   */
  private static final String VITAL = "catalog[.]restock-to|security[.].*";

  private BackupSettings() {}

  /**
   * Returns the text of a settings file with the values that the running nodes use. These can
   * differ from the settings of this process, for example through environment variables.
   */
  static String text(StoreConfig config, Consumer<String> warnings)
      throws IOException, InterruptedException {
    StatusClient client = new StatusClient(config);
    Map<Node, Optional<NodeSettings>> answers =
        ParallelTasks.forEach(config.nodes(), node -> client.settings(node, ANSWER_TIME));
    if (answers.values().stream().allMatch(Optional::isEmpty)) {
      warnings.accept("no node reports its settings, so the backup has those of this host");
    }
    Map<String, String> running = new TreeMap<>();
    for (String key : config.sharedValues().keySet()) {
      List<String> values =
          answers.entrySet().stream()
              .sorted(Comparator.comparing(answer -> answer.getKey().role() != mainRole(key)))
              .flatMap(answer -> answer.getValue().map(all -> all.values().get(key)).stream())
              .distinct()
              .toList();
      if (!values.isEmpty()) {
        running.put(key, values.getFirst());
      }
      if (values.size() > 1) {
        warnings.accept(
            "the nodes differ in " + key + "; the backup has '" + values.getFirst() + "'");
      }
    }
    return SavedSettings.text(config, running);
  }

  /**
   * Returns the role of the nodes that mainly use a setting. If nodes report different values, the
   * backup saves the value of this role.
   */
  private static Role mainRole(String key) {
    if (key.startsWith("catalog.")) {
      return Role.CATALOG;
    }
    return key.matches("(security|http|cache|tracing)[.].*") ? Role.FRONTEND : Role.ORDER;
  }

  /**
   * Returns the settings file for the store that is restored from a backup, or null if the store
   * gets the default settings.
   *
   * @param given the file of the option {@code --config}, or null
   * @throws ToyctlException if no file is given and the backup's settings are damaged, or if the
   *     given file omits a {@link #VITAL} setting that the backup has
   */
  public static @Nullable Path forRestore(
      BackupFiles backup, @Nullable Path given, Consumer<String> warnings) {
    Path saved;
    try {
      saved = backup.settings();
    } catch (IOException e) {
      String why = "its settings cannot be used: " + ErrorText.reason(e);
      if (given == null) {
        throw new ToyctlException(
            ExitCode.FAILED,
            "backup " + BackupDirectory.name(backup),
            why + "; name a settings file with --config",
            "toyctl backup restore --help",
            e);
      }
      warnings.accept("the backup is damaged; " + why);
      return given;
    }
    if (saved == null && given == null) {
      warnings.accept(
          "this backup has no settings, so the store gets the defaults; if it had a settings file, start it with --config");
    }
    if (saved != null && given != null) {
      requireComplete(given, saved, warnings);
      StoreConfig old = StoreConfig.load(saved);
      StoreConfig wanted = StoreConfig.load(given);
      if (wanted.topology().hasCatalogOnOneOfSeveralHosts()
          && !old.topology().hasCatalogOnOneOfSeveralHosts()) {
        throw new ToyctlException(
            ExitCode.USAGE, "--config", Topology.NEEDS_CATALOGS, "toyctl config init --help");
      }
      List<String> before = hosts(old);
      List<String> now = hosts(wanted);
      // Warn only if the two lists of hosts overlap. If the given file has none of the backup's
      // hosts, the user is moving the store on purpose.
      if (!now.equals(before) && !Collections.disjoint(now, before)) {
        warnings.accept(
            "%s has the hosts %s, but the backup has %s; if the file is from before a host was replaced, move the restored directory away, and restore without --config"
                .formatted(given, String.join(", ", now), String.join(", ", before)));
      }
    }
    return given == null ? saved : given;
  }

  /**
   * Returns whether a node of the backup's store had the same host and port as a node in {@code
   * config}. A backup counts as evidence that the running store has lost sales only if this is
   * true.
   *
   * <p>The check rules out the backup of a second store that was started on a copy of the data
   * directory. Both stores have the same hashes up to the time of the copy. But the second store
   * needs other hosts or ports to run beside the first.
   */
  static boolean sharesAddress(BackupFiles backup, StoreConfig config) {
    // Without readable settings, the result is false, so a damaged backup never counts as evidence
    // that the store has lost sales.
    StoreConfig saved = saved(backup);
    return saved != null && !Collections.disjoint(addresses(saved), addresses(config));
  }

  private static List<String> addresses(StoreConfig config) {
    return config.nodes().stream().map(node -> node.host() + ":" + config.httpPort(node)).toList();
  }

  public static List<String> hosts(StoreConfig config) {
    return config.nodes().stream().map(Node::host).distinct().sorted().toList();
  }

  private static void requireComplete(Path given, Path saved, Consumer<String> warnings) {
    Map<String, String> omitted = SavedSettings.omittedBy(given, saved);
    String lacks =
        omitted.entrySet().stream()
            .map(setting -> setting.getKey() + ": " + setting.getValue())
            .collect(Collectors.joining(", ", given + " lacks settings of the backup (", ")"));
    if (omitted.keySet().stream().anyMatch(key -> key.matches(VITAL))) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "--config",
          lacks + "; give them these or other values there, or restore without --config",
          "less " + ShellWord.quoted(saved.toString()));
    }
    if (!omitted.isEmpty()) {
      warnings.accept(lacks + ", so they get their defaults");
    }
  }

  /**
   * Returns the settings of the restored store, and checks that they keep the time zone and the
   * currency of the backup. If {@code wanted} sets no time zone, the result has the backup's time
   * zone.
   *
   * @param mayChange whether the user has explicitly allowed another time zone or currency. A
   *     different value in a settings file is not enough, because {@code config init} writes the
   *     time zone of its host into the file without being asked
   * @throws ToyctlException if the settings would change the meaning of the backup's times or
   *     amounts, and {@code mayChange} is false
   */
  public static StoreConfig keepingMeaning(
      BackupFiles backup, StoreConfig wanted, boolean mayChange) {
    StoreConfig old = saved(backup);
    if (old == null) {
      return wanted;
    }
    StoreConfig config = wanted.zone().isEmpty() ? wanted.withZone(old.zone()) : wanted;
    List<String> lines = new ArrayList<>();
    if (!config.zoneId().getRules().equals(old.zoneId().getRules())) {
      lines.add("'zone: " + old.zoneId() + "'");
    }
    if (!old.currency().isEmpty() && !config.currency().equals(old.currency())) {
      lines.add("'currency: " + old.currency() + "'");
    }
    if (!lines.isEmpty() && !mayChange) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "nothing was restored",
          "your settings would change what the times or amounts of the backup mean; set "
              + String.join(" and ", lines)
              + " in them, or give --new-zone-or-currency",
          "toyctl backup restore --help");
    }
    return config;
  }

  /** Returns the settings that a backup has saved, or null if it has none or they are damaged. */
  private static @Nullable StoreConfig saved(BackupFiles backup) {
    try {
      Path file = backup.settings();
      return file == null ? null : StoreConfig.loadOnly(file);
    } catch (IOException | ConfigException _) {
      return null;
    }
  }

  /**
   * Returns the setting {@code zone} of the given settings file. If that is not set, returns the
   * setting of the newest readable backup. The result is empty if neither sets a time zone.
   */
  public static String zone(BackupDirectory directory, @Nullable Path given) throws IOException {
    String zone = StoreConfig.load(given).zone();
    if (!zone.isEmpty()) {
      return zone;
    }
    for (BackupFiles backup : directory.all(_ -> {}).reversed()) {
      try {
        directory.target().fetch(backup.directory().resolve("settings.yaml"));
        Path saved = backup.settings();
        return saved == null ? "" : StoreConfig.loadOnly(saved).zone();
      } catch (IOException | ConfigException _) {
        // Try the next older backup, which most likely has the same time zone.
      }
    }
    return "";
  }

  /**
   * Returns whether a file lies inside a backup. The store must not depend on such a file, because
   * the backup may be deleted.
   */
  static boolean isIn(BackupFiles backup, Path file) throws IOException {
    return file.toRealPath().startsWith(backup.directory().toRealPath());
  }
}
