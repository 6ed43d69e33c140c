package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.runtime.logs.OutputRotation;
import toystore.runtime.logs.RotatedLog;
import toystore.settings.EngineChange;
import toystore.settings.LogFileSettings;
import toystore.settings.RecoveryFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.CrashLog;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartedProcesses;

/**
 * Starts the processes of nodes and of the supervisor. The started processes continue to run when
 * this process ends, unless they are {@linkplain Mode#ATTACHED attached}.
 */
public final class NodeLauncher {
  /**
   * The environment variable with the path of the file to which a node writes the reason why it
   * ends.
   */
  private static final String END_FILE = "TOYCTL_END_FILE";

  /** The environment variable that tells a node to exit when its standard input is closed. */
  private static final String ATTACHED = "TOYCTL_ATTACHED";

  /** How a node runs. */
  enum Mode {
    BACKGROUND,
    /** In the background; the node first rejoins its group and copies lost data. */
    HEAL,
    /**
     * In the terminal of this process, so that the terminal's signals, such as Ctrl-C, reach the
     * node too.
     */
    ATTACHED
  }

  private final ProcessCommands commands;
  private final NodeOverrides overrides;
  private final Path data;
  private final LogFileSettings logs;

  /**
   * @param configFile the settings file of the user, from which {@code config} was read, or null if
   *     the user has no settings file
   */
  public NodeLauncher(
      Distribution distribution, StoreConfig config, @Nullable Path configFile, Path data) {
    this(distribution, config, NodeOverrides.sameFor(configFile), data, distribution.aotCaches());
  }

  /**
   * @param overrides the settings files and environment variables that differ between nodes
   * @param caches the AOT caches that the processes use, or write when they end
   */
  public NodeLauncher(
      Distribution distribution,
      StoreConfig config,
      NodeOverrides overrides,
      Path data,
      AotCaches caches) {
    this.commands = new ProcessCommands(distribution, config, overrides, data, caches.ifCurrent());
    this.overrides = overrides;
    this.data = data;
    this.logs = config.logs();
  }

  /**
   * Starts nodes in one process, and returns before they are ready.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   */
  List<NodeProcess> launch(List<Node> nodes, @Nullable Path catalog, Mode mode) throws IOException {
    return launch(nodes, catalog, mode, mode == Mode.HEAL ? List.of("--heal", "yes") : List.of());
  }

  /**
   * Returns whether nodes can share a process. They can only if all nodes have the same settings
   * file and environment variables.
   */
  boolean canShare() {
    return overrides instanceof NodeOverrides.SameForAll;
  }

  /**
   * Starts a process that converts the Raft log of a stopped node to another engine and then ends.
   */
  public NodeProcess launchMove(Node node, Engine target) throws IOException {
    return launchTask(node, "--convert-to", EngineChange.name(target));
  }

  /**
   * Starts a process that creates the files of a node from a backup and then ends.
   *
   * @param restored a replica of the same group that has just been restored from this backup, or
   *     null. If one is given, the node copies that replica's H2 file instead of reading the backup
   */
  public NodeProcess launchRestore(Node node, Path backup, @Nullable Node restored)
      throws IOException {
    String directory = backup.toAbsolutePath().toString();
    return restored == null
        ? launchTask(node, "--restore", directory)
        : launchTask(node, "--restore", directory, "--copy", restored.name());
  }

  /**
   * Starts a process that runs one recovery task on the files of a stopped replica and then ends.
   */
  public NodeProcess launchRecovery(Node node, RecoveryFiles.Task task) throws IOException {
    return launchTask(node, "--recover", task.name());
  }

  /** Like {@link #launchRecovery(Node, RecoveryFiles.Task)}, for a task that reads a backup. */
  public NodeProcess launchRecovery(Node node, RecoveryFiles.Task task, Path backup)
      throws IOException {
    return launchTask(
        node, "--recover", task.name(), "--backup", backup.toAbsolutePath().toString());
  }

  private NodeProcess launchTask(Node node, String... arguments) throws IOException {
    return launch(List.of(node), null, Mode.BACKGROUND, List.of(arguments)).getFirst();
  }

  private List<NodeProcess> launch(
      List<Node> nodes, @Nullable Path catalog, Mode mode, List<String> arguments)
      throws IOException {
    // Put a front end first. When several nodes share a process, the first of them adjusts the size
    // of the heap. Only a front end can detect the load peaks for which the heap must grow.
    List<Node> ordered =
        nodes.stream().sorted(Comparator.comparing(one -> one.role() != Role.FRONTEND)).toList();
    Node node = ordered.getFirst();
    Path log = log(node);
    List<String> command = commands.nodes(ordered, catalog);
    command.addAll(arguments);
    Files.createDirectories(NodeLog.directory(data));
    Map<Node, Long> logStarts = new LinkedHashMap<>();
    for (Node one : nodes) {
      new CrashLog(new RunFiles(data)).addCrash(one.name());
      RotatedLog output = new RotatedLog(log(one));
      output.rotateBeforeStart(logs);
      logStarts.put(one, output.end());
      NodeLog.reserve(log(one));
    }
    Map<String, String> store = StartedProcesses.environment(data);
    Consumer<Map<String, String>> variables =
        environment -> {
          if (!overrides.inheritsSettings()) {
            removeSettings(environment);
          }
          environment.putAll(overrides.environment(node));
          environment.putAll(store);
          environment.put(END_FILE, NodeLog.reservePath(log).toString());
          environment.put(OutputRotation.LOG_FILE, log.toString());
          environment.compute(ATTACHED, (_, _) -> mode == Mode.ATTACHED ? "yes" : null);
        };
    Process process =
        mode == Mode.ATTACHED
            ? DetachedProcess.builder(command, log, variables).start()
            : DetachedProcess.start(command, log, variables);
    return logStarts.entrySet().stream()
        .map(start ->
            new NodeProcess(start.getKey(), process, log(start.getKey()), start.getValue()))
        .toList();
  }

  private Path log(Node node) {
    return NodeLog.path(data, node.name()).toAbsolutePath();
  }

  /**
   * Records the settings file of this node in the data directory, so that later starts use it if
   * the user gives no settings file.
   */
  void rememberSettings(Node node) throws IOException {
    Path file = overrides.settings(node);
    if (file != null) {
      RememberedSettings.remember(data, file);
    } else {
      RememberedSettings.repair(data);
    }
  }

  /** Removes the variables that contain settings, such as {@code TOYSTORE_CACHE_SIZE}. */
  public static void removeSettings(Map<String, String> environment) {
    environment.keySet().removeIf(name -> name.startsWith(StoreConfig.ENVIRONMENT_PREFIX));
  }

  /** Starts the process of the supervisor, which restarts nodes that crash. */
  Process launchSupervisor(@Nullable Path catalog) throws IOException {
    Path log = NodeLog.path(data, RunFiles.SUPERVISOR).toAbsolutePath();
    Files.createDirectories(NodeLog.directory(data));
    return DetachedProcess.start(
        commands.supervisor(catalog),
        log,
        environment -> environment.put(OutputRotation.LOG_FILE, log.toString()));
  }

  /**
   * Returns the command line of a node, which begins with the java executable.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   */
  public List<String> command(Node node, @Nullable Path catalog) {
    return commands.nodes(List.of(node), catalog);
  }

  /** The name of a role in AOT cache files and in reports: "catalog", "order" or "frontend". */
  public static String roleName(Role role) {
    return ProcessCommands.roleName(role);
  }
}
