package toystore.toyctl.cli.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiHttpClient;
import toystore.db.log.files.DurableFiles;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.extension.TrainingLoad;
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
import toystore.toyctl.cluster.process.ThrowawayCertificates;

/**
 * Creates the AOT caches (ahead-of-time caches of the JVM) of the distribution. This class runs a
 * small store, whose processes write their caches when they end. The new caches then replace the
 * earlier ones.
 *
 * <p>The short training only starts one node of each role and runs some commands, so its caches
 * contain the loaded classes. The long training also puts the store under load, so its caches also
 * contain method profiles for the JIT compiler.
 *
 * <p>A <em>shared process</em> is one JVM that runs several nodes (the setting {@code
 * jvm.one-process}). It has a cache of its own.
 */
public final class AotCacheTraining {
  /**
   * The time limit for a whole training. On two busy cores, training a store with the engine Ratis
   * takes more than five minutes.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The time limit for one request. Without it, the clients of a hung store would wait until the
   * whole training times out.
   */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(50);

  /**
   * The main class of the process that runs typical toyctl commands. It takes the same arguments as
   * {@code toyctl up}.
   */
  private static final String COMMANDS_MAIN = "toystore.toyctl.cli.TrainCommand$TypicalCommands";

  private static final String SETTINGS =
      """
      cluster: training
      raft:
        caught-up-for: 1s
      nodes:
        - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  private static final String MORE_REPLICAS =
      """
        - {name: order-2,  role: order,    id: 2, host: 127.0.0.1, port-offset: 4}
        - {name: order-3,  role: order,    id: 3, host: 127.0.0.1, port-offset: 5}
      """;

  private final Distribution distribution;

  /**
   * Whether this training creates the default caches. These are the cache of toyctl, and one cache
   * for each role of node. The default node caches are for the built-in engine, with one process
   * for each node.
   */
  private final boolean builtin;

  private final @Nullable TrainingLoad load;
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
      boolean shared,
      @Nullable TrainingLoad load,
      Path directory,
      ApiHttpClient http)
      throws IOException {
    this.distribution = distribution;
    this.builtin = engine == Engine.BUILTIN && !shared;
    this.load = load;
    this.settings =
        Files.writeString(
            directory.resolve("training.yaml"),
            SETTINGS
                + (load == null || (shared && engine == Engine.BUILTIN) ? "" : MORE_REPLICAS)
                + engineSettings(engine, shared, directory.resolve("certificates")),
            UTF_8);
    this.config = NodePorts.withFreePorts(StoreConfig.loadOnly(settings));
    this.data = directory.resolve("data");
    this.products = directory.resolve("products.csv");
    this.caches = shared ? distribution.sharedAotCaches(engine) : distribution.aotCaches(engine);
    this.http = http;
    this.nodes = new NodeClient(http, config);
  }

  /**
   * Returns the YAML settings that make the training store resemble the real stores that will use
   * its caches.
   *
   * <p>Ratis is the default engine for a store on several hosts, and such a store has certificates
   * and three catalog replicas. So the training store for Ratis gets certificates and three catalog
   * replicas too. All caches of this training, including the front end's, then contain the classes
   * for these two features.
   *
   * <p>A shared process with the built-in engine usually belongs to a store on one server. Such a
   * store has certificates, so its training store gets certificates too.
   */
  private static String engineSettings(Engine engine, boolean shared, Path certificates) {
    String choice = "replication: {engine: " + EngineChange.name(engine) + "}\n";
    if (engine == Engine.BUILTIN && !shared) {
      return choice;
    }
    String directory = certificates.toAbsolutePath().toString().replace("'", "''");
    return choice
        + "jvm: {one-process: %b}\ncatalog: {replicas: %d}\nsecurity: {certificates: '%s'}\n"
            .formatted(shared, engine == Engine.BUILTIN ? 1 : 3, directory);
  }

  /**
   * Runs the short training. It creates the caches of toyctl and of the nodes with the built-in
   * engine. These caches contain no method profiles.
   */
  public static void runShort(Distribution distribution) throws IOException, InterruptedException {
    run(distribution, Engine.BUILTIN, false, null);
  }

  /**
   * Runs the long training, which creates the caches of the nodes with this engine. For the
   * built-in engine, it also creates the cache of toyctl.
   */
  public static void runLong(Distribution distribution, Engine engine)
      throws IOException, InterruptedException {
    run(distribution, engine, false, load());
  }

  /**
   * Runs the long training for a shared process with this engine. The caches for separate processes
   * must already be up to date.
   */
  public static void runShared(Distribution distribution, Engine engine)
      throws IOException, InterruptedException {
    run(distribution, engine, true, load());
  }

  private static TrainingLoad load() {
    return AddOn.installed().stream()
        .flatMap(addOn -> addOn.trainingLoad().stream())
        .findFirst()
        .orElseThrow(() ->
            new ToyctlException(
                ExitCode.FAILED,
                "training",
                "this distribution lacks the laboratory, which makes the load",
                "toyctl build"));
  }

  private static void run(
      Distribution distribution, Engine engine, boolean shared, @Nullable TrainingLoad load)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("toystore-training");
    try (ApiHttpClient http = new ApiHttpClient()) {
      new AotCacheTraining(distribution, engine, shared, load, directory, http).createCaches();
    } finally {
      DurableFiles.deleteTree(directory);
    }
  }

  private void createCaches() throws IOException, InterruptedException {
    Files.createDirectories(caches.directory());
    if (builtin) {
      distribution.writeClassPathJar();
    }
    String stamp = caches.stamp();
    List<String> names = new ArrayList<>();
    if (config.jvm().oneProcess()) {
      names.add(AotCaches.SHARED);
    } else {
      for (Role role : Role.values()) {
        names.add(NodeLauncher.roleName(role));
      }
    }
    if (builtin) {
      names.add(AotCaches.TOYCTL);
    }
    caches.deleteWritten(names);
    try (ThrowawayCertificates _ =
        config.security().encrypted() ? new ThrowawayCertificates(config) : null) {
      runStore();
    } catch (IOException | InterruptedException | RuntimeException e) {
      // Half-written caches are large, and of no use.
      caches.deleteWritten(names);
      throw e;
    }
    // The stamp identifies the jars and the JDK from which the caches were made. Delete it before
    // replacing any cache, so that the old stamp is never stored beside a new cache.
    caches.deleteStamp();
    for (String name : names) {
      caches.adopt(name);
    }
    caches.markProfiles(load != null);
    caches.writeStamp(stamp);
  }

  private void runStore() throws IOException, InterruptedException {
    Cluster training = cluster(caches.training());
    var _ =
        Files.writeString(
            products,
            TrainingLoad.PRODUCTS.stream()
                .map(name -> name + ",9.99,1000000000\n")
                .collect(Collectors.joining("", "name,price,quantity\n", "")),
            UTF_8);
    try {
      if (load == null) {
        training.startUntilReady(config.nodes(), products, deadline);
      } else if (config.jvm().oneProcess()) {
        runSharedUnder(load, training);
      } else {
        runUnder(load, training);
      }
      if (builtin) {
        runCommands();
      }
      // Each process writes its AOT cache when it ends, and the writing takes longer than the run
      // under load. So stop all processes together, and let them write in parallel.
      var _ = training.stop(names(), false, deadline);
    } finally {
      // After a failure or an interruption, kill the nodes, because their caches are not needed.
      var _ = training.stop(names(), true, Deadline.in(KILL_TIMEOUT));
    }
  }

  private void runUnder(TrainingLoad load, Cluster training)
      throws IOException, InterruptedException {
    // The Cluster object "training" starts the nodes that write a cache, and "plain" starts all
    // other nodes. When this training creates the caches of another engine, those other nodes use
    // the caches of the built-in engine, which are always created first.
    Cluster plain = cluster(builtin ? caches.none() : distribution.aotCaches());
    // The replicas of a group use the same AOT cache, so only one of them may write it. The writer
    // is the replica with the highest id, which its group prefers as the leader. It starts last, so
    // it first catches up as a follower and then becomes the leader. Its cache therefore covers the
    // code of both a follower and a leader.
    Node trainedReplica = config.nodes(Role.ORDER).getFirst();
    List<Node> catalogs = config.nodes(Role.CATALOG);
    List<Node> late =
        catalogs.size() == 1
            ? List.of(trainedReplica)
            : List.of(trainedReplica, catalogs.getFirst());
    List<Node> early = config.nodes().stream().filter(node -> !late.contains(node)).toList();
    List<NodeProcess> started = new ArrayList<>();
    for (Node node : early) {
      boolean writesCache =
          node.role() == Role.FRONTEND || (builtin && node.role() == Role.CATALOG);
      started.addAll((writesCache ? training : plain).launch(List.of(node), products, deadline));
    }
    Node frontEnd = config.nodes(Role.FRONTEND).getFirst();
    var _ = training.awaitReady(List.of(frontEnd), started, deadline);
    load.run(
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
    if (builtin) {
      // Stop one node, so that the "toyctl up" in runCommands has a node to start. The cache of
      // toyctl then also covers the code that starts nodes.
      var _ = plain.stop(List.of("order-1"), false, deadline);
    }
  }

  /**
   * Runs the training for a shared process under load. The shared process that writes the cache
   * contains the front end and one replica of each group, namely the replica that will become the
   * leader. Any other replicas start without a cache.
   */
  private void runSharedUnder(TrainingLoad load, Cluster training)
      throws IOException, InterruptedException {
    List<Node> trained =
        Stream.of(Role.values()).map(role -> config.nodes(role).getFirst()).toList();
    List<NodeProcess> started = new ArrayList<>(training.launch(trained, products, deadline));
    started.addAll(cluster(caches.none()).launch(config.nodes(), products, deadline));
    var _ = training.awaitReady(config.nodes(), started, deadline);
    load.run(config.url(config.nodes(Role.FRONTEND).getFirst()), REQUEST_TIMEOUT, () -> {});
    checkOrders(config.nodes(Role.ORDER).getFirst());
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
  private void runCommands() throws IOException, InterruptedException {
    List<String> command = distribution.toyctlJvm(caches.training());
    command.add(COMMANDS_MAIN);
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
      // Kill the process if it still runs. Otherwise its commands could start a node after this
      // class has stopped all nodes.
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
