package toystore.toyctl.cli.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.client.ApiHttpClient;
import toystore.client.Deadline;
import toystore.client.cluster.ProbeResult;
import toystore.config.EngineChange;
import toystore.config.ReplicationSettings.Engine;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.db.log.files.DurableFiles;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.AotCaches;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodeOverrides;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.NodeProcess;

/**
 * Creates the AOT caches (ahead-of-time caches of the JVM) of the distribution. This class runs a
 * small store under load. The processes of this store write their AOT caches when they end. The new
 * caches then replace the earlier caches of the distribution.
 */
public final class AotCacheTraining {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  /** Without this limit, clients of a store that hangs would wait until the end of the training. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(50);

  private static final String SETTINGS =
      """
      cluster: training
      nodes:
        - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
        - {name: order-2,  role: order,    id: 2, host: 127.0.0.1, port-offset: 4}
        - {name: order-3,  role: order,    id: 3, host: 127.0.0.1, port-offset: 5}
      raft:
        caught-up-for: 1s
      """;

  private final Distribution distribution;
  private final @Nullable String commandsMain;
  private final StoreConfig config;
  private final Path settings;
  private final Path data;
  private final Path products;
  private final AotCaches caches;
  private final ApiHttpClient http;
  private final NodeClient nodes;
  private final Deadline deadline = Deadline.in(TIMEOUT);

  private AotCacheTraining(
      Distribution distribution,
      Engine engine,
      @Nullable String commandsMain,
      Path directory,
      ApiHttpClient http)
      throws IOException {
    this.distribution = distribution;
    this.commandsMain = commandsMain;
    this.settings =
        Files.writeString(
            directory.resolve("training.yaml"),
            SETTINGS + engineSettings(engine, directory.resolve("certificates")),
            UTF_8);
    this.config = NodePorts.withFreePorts(StoreConfig.loadOnly(settings));
    this.data = directory.resolve("data");
    this.products = directory.resolve("products.csv");
    this.caches = distribution.aotCaches(engine);
    this.http = http;
    this.nodes = new NodeClient(http, config);
  }

  /**
   * Ratis is the default engine for several hosts. Such a store has certificates and three catalog
   * replicas, so the caches of Ratis need the classes for both, also that of the front end.
   */
  private static String engineSettings(Engine engine, Path certificates) {
    String choice = "replication: {engine: " + EngineChange.name(engine) + "}\n";
    if (engine == Engine.BUILTIN) {
      return choice;
    }
    String directory = certificates.toAbsolutePath().toString().replace("'", "''");
    return choice + "catalog: {replicas: 3}\nsecurity: {certificates: '" + directory + "'}\n";
  }

  /** Creates the AOT caches of the replicas that use an engine other than the built-in one. */
  public static void run(Distribution distribution, Engine engine)
      throws IOException, InterruptedException {
    run(distribution, engine, null);
  }

  /**
   * Creates all AOT caches of a distribution for the built-in engine.
   *
   * @param commandsMain the main class of a process that runs a typical command. The class accepts
   *     the same arguments as {@code toyctl up}.
   */
  public static void run(Distribution distribution, String commandsMain)
      throws IOException, InterruptedException {
    run(distribution, Engine.BUILTIN, commandsMain);
  }

  private static void run(Distribution distribution, Engine engine, @Nullable String commandsMain)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("toystore-training");
    try (ApiHttpClient http = new ApiHttpClient()) {
      new AotCacheTraining(distribution, engine, commandsMain, directory, http).createCaches();
    } finally {
      DurableFiles.deleteTree(directory);
    }
  }

  private void createCaches() throws IOException, InterruptedException {
    Files.createDirectories(caches.directory());
    if (commandsMain != null) {
      distribution.writeClassPathJar();
    }
    String stamp = caches.stamp();
    List<String> names = new ArrayList<>();
    for (Role role : Role.values()) {
      names.add(NodeLauncher.roleName(role));
    }
    if (commandsMain != null) {
      names.add(AotCaches.TOYCTL);
    }
    caches.deleteWritten(names);
    try (TrainingCertificates _ =
        config.security().encrypted() ? new TrainingCertificates(config) : null) {
      runStore();
    }
    // The old stamp must never describe a new cache.
    caches.deleteStamp();
    for (String name : names) {
      caches.adopt(name);
    }
    caches.writeStamp(stamp);
  }

  private void runStore() throws IOException, InterruptedException {
    Cluster training = cluster(caches.training());
    // The caches of the built-in engine are complete before those of another engine are created.
    Cluster plain = cluster(commandsMain == null ? distribution.aotCaches() : caches.none());
    // The replicas of a group share one AOT cache, so only one of them may write it. This replica
    // starts last, so that it first catches up as a follower and then becomes the leader.
    Node trainedReplica = config.nodes(Role.ORDER).getFirst();
    List<Node> catalogs = config.nodes(Role.CATALOG);
    List<Node> late =
        catalogs.size() == 1
            ? List.of(trainedReplica)
            : List.of(trainedReplica, catalogs.getFirst());
    List<Node> early = config.nodes().stream().filter(node -> !late.contains(node)).toList();
    var _ = Files.writeString(products, TrainingLoad.PRODUCTS, UTF_8);
    List<NodeProcess> started = new ArrayList<>();
    try {
      for (Node node : early) {
        boolean writesCache =
            node.role() == Role.FRONTEND || (commandsMain != null && node.role() == Role.CATALOG);
        started.addAll((writesCache ? training : plain).launch(List.of(node), products, deadline));
      }
      Node frontEnd = config.nodes(Role.FRONTEND).getFirst();
      var _ = training.awaitReady(List.of(frontEnd), started, deadline);
      TrainingLoad.run(
          config.url(frontEnd),
          REQUEST_TIMEOUT,
          () -> {
            started.addAll(training.launch(late, products, deadline));
            for (Node replica : late) {
              awaitLeading(replica);
            }
          });
      checkOrders(trainedReplica);
      for (Node node : config.nodes()) {
        var _ = http.get(config.observeUrl(node) + "/metrics", REQUEST_TIMEOUT);
      }
      if (commandsMain != null) {
        var _ = plain.stop(List.of("order-1"), false, deadline);
        runCommands(commandsMain);
      }
      // Each process writes its AOT cache when it ends, which takes longer than the load. Therefore
      // all processes end at the same time.
      var _ = training.stop(names(), false, deadline);
    } finally {
      // After a failure or an interruption, kill the nodes, because their caches are not needed.
      var _ = training.stop(names(), true, Deadline.in(KILL_TIMEOUT));
    }
  }

  private List<String> names() {
    return config.nodes().stream().map(Node::name).toList();
  }

  private Cluster cluster(AotCaches used) {
    return new Cluster(
        config,
        data,
        () -> new NodeLauncher(distribution, config, NodeOverrides.only(settings), data, used),
        nodes);
  }

  private void awaitLeading(Node node) throws InterruptedException {
    while (!isLeading(node)) {
      if (deadline.passed()) {
        throw failure(ExitCode.TIMED_OUT, node.name() + " did not become leader");
      }
      deadline.pause(POLL);
    }
  }

  private boolean isLeading(Node node) throws InterruptedException {
    return nodes.probe(node, deadline.atMost(PROBE_TIMEOUT)) instanceof ProbeResult.Answered answer
        && node.name().equals(answer.status().leader());
  }

  /** Fails if the store sold nothing, because the caches would then lack most classes. */
  private void checkOrders(Node replica) throws InterruptedException {
    Long orders =
        nodes.probe(replica, deadline.atMost(REQUEST_TIMEOUT))
                instanceof ProbeResult.Answered answer
            ? answer.status().orders()
            : null;
    if (orders == null || orders == 0) {
      throw failure(ExitCode.FAILED, "the store accepted no purchases");
    }
  }

  /** Runs the process that writes the AOT cache for {@code toyctl}. */
  private void runCommands(String commandsMain) throws IOException, InterruptedException {
    List<String> command = distribution.toyctlJvm(caches.training());
    command.add(commandsMain);
    command.addAll(List.of("--config", settings.toString(), "--data", data.toString()));
    command.addAll(List.of("--port-base", Integer.toString(config.portBase())));
    command.addAll(List.of("up", "--catalog", products.toString()));
    Path output = data.resolveSibling("commands.log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    NodeLauncher.removeSettings(builder.environment());
    Process process = builder.start();
    try {
      if (!process.waitFor(deadline.timeLimit().toMillis(), TimeUnit.MILLISECONDS)) {
        throw failure(ExitCode.TIMED_OUT, "the commands did not end" + endOfOutput(output));
      }
    } finally {
      // Otherwise the commands could still start a node after this class has stopped all nodes.
      process.destroyForcibly();
    }
    if (process.exitValue() != ExitCode.OK) {
      throw failure(
          ExitCode.FAILED,
          "the commands ended with exit code " + process.exitValue() + endOfOutput(output));
    }
  }

  /** The last part of the output of the commands, for an error message. */
  private static String endOfOutput(Path output) throws IOException {
    String text = Files.readString(output, UTF_8).strip();
    return text.isEmpty() ? "" : ": " + text.substring(Math.max(0, text.length() - 500));
  }

  private static ToyctlException failure(int exitCode, String why) {
    return new ToyctlException(exitCode, "training", why, "toyctl train");
  }
}
