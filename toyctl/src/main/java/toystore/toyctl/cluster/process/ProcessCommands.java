package toystore.toyctl.cluster.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.settings.JvmProfile;
import toystore.settings.ReplicationSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.NodeLog;

/** Builds the command lines that start nodes and the supervisor. */
final class ProcessCommands {
  private final Distribution distribution;
  private final StoreConfig config;
  private final NodeOverrides overrides;
  private final Path data;
  private final AotCaches caches;
  private final JvmProfile profile;

  /**
   * The AOT (ahead-of-time) caches from which replicas start, namely those that were made for the
   * configured engine. With the built-in engine, they are the same as {@link #caches}. With Ratis,
   * they come from a separate training run. That run uses TLS, so its caches contain the TLS
   * classes. A front end that uses TLS therefore takes its cache from here too.
   */
  private final AotCaches replicaCaches;

  ProcessCommands(
      Distribution distribution,
      StoreConfig config,
      NodeOverrides overrides,
      Path data,
      AotCaches caches) {
    this.distribution = distribution;
    this.config = config;
    this.overrides = overrides;
    this.data = data;
    this.caches = caches;
    this.profile = JvmProfile.ofThisMachine(config.jvm());
    this.replicaCaches =
        caches.use() == AotCaches.Use.START_FROM
                && config.replication().engine() != ReplicationSettings.Engine.BUILTIN
            ? distribution.aotCaches(config.replication().engine()).ifCurrent()
            : caches;
  }

  /**
   * Returns the command line of a process that runs these nodes.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   */
  List<String> nodes(List<Node> nodes, @Nullable Path catalog) {
    Node node = nodes.getFirst();
    List<String> command = distribution.java(Runtime.version());
    addJvmOptions(command, nodes);
    command.addAll(settingsProperties());
    if (nodes.size() == 1) {
      command.addAll(List.of("-cp", classPath(node), mainClass(node), "--node", node.name()));
    } else {
      command.addAll(List.of("-cp", distribution.sharedClassPath(config.replication().engine())));
      command.add(Distribution.SHARED_MAIN);
      command.add(
          nodes.stream()
              .map(one -> one.name() + "=" + mainClass(one))
              .collect(Collectors.joining(",")));
    }
    command.addAll(List.of("--data", data.toAbsolutePath().toString()));
    Path configFile = overrides.settings(node);
    if (configFile != null) {
      command.addAll(List.of("--config", configFile.toAbsolutePath().toString()));
    }
    Path products = catalog == null ? distribution.shippedCatalog() : catalog;
    if (nodes.stream().anyMatch(one -> one.role() == Role.CATALOG)
        && (catalog != null || (config.catalog().toys() && Files.isRegularFile(products)))) {
      command.addAll(List.of("--catalog", products.toAbsolutePath().toString()));
    }
    return command;
  }

  private void addJvmOptions(List<String> command, List<Node> nodes) {
    Node node = nodes.getFirst();
    boolean shared = nodes.size() > 1;
    command.addAll(
        shared
            ? profile.sharedOptions(nodes.stream().map(Node::role).toList())
            : profile.options(node.role()));
    // An AOT cache is valid only for the class path of the distribution.
    if (overrides.classes(node).isEmpty()) {
      command.addAll(shared ? sharedCacheOptions() : cacheOptions(node.role()));
    }
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.add("-XX:+ExitOnOutOfMemoryError");
    // If the JVM crashes, it writes no core dump, and puts its error file beside the log files. By
    // default, the error file would go to the current directory.
    command.add("-XX:-CreateCoredumpOnCrash");
    command.add("-XX:ErrorFile=" + NodeLog.crashPath(data, node.name()).toAbsolutePath());
    if (Files.isRegularFile(distribution.loggingConfig())) {
      command.add("-Djava.util.logging.config.file=" + distribution.loggingConfig());
      command.add("-Djava.util.logging.manager=toystore.node.ShutdownSafeLogManager");
    }
  }

  private List<String> cacheOptions(Role role) {
    List<String> options =
        role == Role.FRONTEND && !config.security().encrypted()
            ? List.of()
            : replicaCaches.options(roleName(role));
    return options.isEmpty() ? caches.options(roleName(role)) : options;
  }

  /**
   * Returns the AOT cache options for a process that runs several nodes. The process uses the cache
   * of the front end until {@code toyctl train} has made a cache for shared processes.
   */
  private List<String> sharedCacheOptions() {
    AotCaches own =
        caches.use() == AotCaches.Use.START_FROM
            ? distribution.sharedAotCaches(config.replication().engine()).ifCurrent()
            : caches;
    List<String> options = own.options(AotCaches.SHARED);
    return options.isEmpty() ? cacheOptions(Role.FRONTEND) : options;
  }

  private String classPath(Node node) {
    StringBuilder path = new StringBuilder();
    overrides.classes(node).forEach(classes -> path.append(classes).append(File.pathSeparator));
    return path + distribution.classPath(node.role(), config.replication().engine());
  }

  private String mainClass(Node node) {
    String main = distribution.mains().get(node.role());
    if (main == null) {
      throw new IllegalStateException("no main class for a node of role " + node.role());
    }
    return main;
  }

  /**
   * Returns the command line of the supervisor.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   */
  List<String> supervisor(@Nullable Path catalog) {
    List<String> command = distribution.toyctlJvm(caches);
    command.addAll(List.of("-Xmx48m", "-Xlog:disable"));
    command.addAll(settingsProperties());
    command.add(Distribution.TOYCTL_MAIN);
    command.addAll(List.of("--data", data.toAbsolutePath().toString()));
    command.addAll(List.of("--port-base", Integer.toString(config.portBase())));
    // Pass no --config, so that the supervisor always uses the settings file that is currently
    // recorded in the data directory.
    command.add("supervise");
    if (catalog != null) {
      command.addAll(List.of("--catalog", catalog.toAbsolutePath().toString()));
    }
    return command;
  }

  /**
   * Returns JVM options that copy the settings in the system properties of this process to the new
   * process. The port base and the number of front ends come from {@code config} instead.
   */
  private List<String> settingsProperties() {
    Map<String, Integer> configured =
        Map.of(
            StoreConfig.PROPERTY_PREFIX + "port-base", config.portBase(),
            StoreConfig.PROPERTY_PREFIX + "frontends", config.frontends());
    Stream<String> inherited =
        System.getProperties().stringPropertyNames().stream()
            .filter(name -> name.startsWith(StoreConfig.PROPERTY_PREFIX))
            .filter(name -> !configured.containsKey(name))
            .sorted()
            .map(name -> "-D" + name + "=" + System.getProperty(name));
    Stream<String> own =
        configured.entrySet().stream().map(e -> "-D" + e.getKey() + "=" + e.getValue());
    return Stream.concat(inherited, own).toList();
  }

  /** The name of a role: "catalog", "order" or "frontend". */
  static String roleName(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }
}
