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

/** Puts the settings of a store into a backup, and chooses those of a restored store. */
public final class BackupSettings {
  private static final Duration ANSWER_TIME = Duration.ofSeconds(5);

  /** The settings that decide what is sold and to whom. */
  private static final String VITAL = "catalog[.]restock-to|security[.].*";

  private BackupSettings() {}

  /**
   * Returns the settings with which the nodes run. They can differ from those of this process, for
   * example through environment variables.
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
              .sorted(Comparator.comparing(answer -> answer.getKey().role() != user(key)))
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

  /** The role whose value of a setting counts most. */
  private static Role user(String key) {
    if (key.startsWith("catalog.")) {
      return Role.CATALOG;
    }
    return key.matches("(security|http|cache|tracing)[.].*") ? Role.FRONTEND : Role.ORDER;
  }

  /**
   * The settings file of the store that is restored from a backup, or null for the defaults.
   *
   * @param given the file of the option {@code --config}, or null
   * @throws ToyctlException if the backup's file is needed and damaged, or if the given file would
   *     silently change what is sold or to whom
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
      // A file without any of these hosts moves the store on purpose.
      if (!now.equals(before) && !Collections.disjoint(now, before)) {
        warnings.accept(
            "%s has the hosts %s, but the backup has %s; if the file is from before a host was replaced, move the restored directory away, and restore without --config"
                .formatted(given, String.join(", ", now), String.join(", ", before)));
      }
    }
    return given == null ? saved : given;
  }

  /**
   * Whether a node of the backup's store had the address of one of these nodes. A copy of the data
   * directory has the history of its original, but needs other addresses to run beside it.
   */
  static boolean sharesAddress(BackupFiles backup, StoreConfig config) {
    // A damaged backup proves nothing.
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
   * Returns the settings of the restored store with the backup's zone, unless they name a zone.
   *
   * @param mayChange whether the user has asked for the zone and the currency of these settings
   * @throws ToyctlException if the settings would give the backup's times or amounts another
   *     meaning. {@code config init} writes the zone of its host, so a file is no such request.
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

  /** The settings in a backup, or null if it has none or they are damaged. */
  private static @Nullable StoreConfig saved(BackupFiles backup) {
    try {
      Path file = backup.settings();
      return file == null ? null : StoreConfig.loadOnly(file);
    } catch (IOException | ConfigException _) {
      return null;
    }
  }

  /** The setting {@code zone} of a given settings file or of the newest backup. It may be empty. */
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
        // An older backup most likely has the same zone.
      }
    }
    return "";
  }

  /** Whether a file is a part of a backup, which may be deleted while the store needs the file. */
  static boolean isIn(BackupFiles backup, Path file) throws IOException {
    return file.toRealPath().startsWith(backup.directory().toRealPath());
  }
}
