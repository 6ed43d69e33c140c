package toystore.lab.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiHttpClient;
import toystore.db.log.files.DurableFiles;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.time.Deadline;
import toystore.lab.faults.DiskFaultShim;
import toystore.lab.faults.FaultyNetwork;
import toystore.lab.faults.LoopDisk;
import toystore.lab.faults.StoreProcesses;
import toystore.lab.store.ThrowawayStorePlan.Support;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodeOverrides;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.NotReadyException;

/**
 * A complete, temporary store whose nodes are real processes, for experiments that inject faults.
 * The store uses a temporary directory and free ports. It stops all nodes and deletes the directory
 * when a caller closes it, or when this process ends.
 */
public final class ThrowawayStore implements StoreProcesses, AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

  private final ThrowawayStorePlan plan;
  private final Path directory;
  private final Path data;
  private final StoreConfig config;
  private final ApiHttpClient http = new ApiHttpClient();
  private final NodeClient client;
  private final Cluster cluster;
  private final LeaderWait leaderFinder;
  private final NodeLogCollector logCollector;
  private final @Nullable FaultyNetwork network;
  private final FaultyDisks disks;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final CountDownLatch released = new CountDownLatch(1);
  private final Duration shutdownGrace;
  private volatile boolean keepFiles;
  private final Thread shutdownHook = Thread.ofPlatform().unstarted(this::closeAtShutdown);

  private ThrowawayStore(ThrowawayStorePlan plan, Distribution distribution, Duration shutdownGrace)
      throws IOException {
    this.plan = plan;
    this.shutdownGrace = shutdownGrace;
    this.directory = Files.createTempDirectory("toystore-throwaway");
    this.data = Files.createDirectory(directory.resolve("data"));
    SettingsFiles settings = new SettingsFiles(plan, directory);
    List<Node> planned = settings.plannedNodes();
    this.config = NodePorts.withFreePorts(settings.writeCommon(planned).withoutCertificates());
    this.client = new NodeClient(http, config);
    this.network =
        plan.support().contains(Support.NETWORK_FAULTS)
            ? FaultyNetwork.between(config, plan.seed())
            : null;
    this.disks = new FaultyDisks(directory, data);
    for (Node node : planned) {
      settings.write(node, network == null ? planned : network.addressesFor(node.name()));
    }
    NodeLauncher launcher =
        new NodeLauncher(distribution, config, overrides(settings), data, distribution.aotCaches());
    this.cluster = new Cluster(config, data, () -> launcher, client);
    this.leaderFinder = new LeaderWait(config, client);
    this.logCollector = new NodeLogCollector(config, cluster);
  }

  private NodeOverrides overrides(SettingsFiles settings) {
    return new NodeOverrides() {
      @Override
      public Path settings(Node node) {
        return settings.of(node);
      }

      @Override
      public Map<String, String> environment(Node node) {
        Map<String, String> variables = new HashMap<>(disks.environment(node.name()));
        // Turns off TLS certificates. The nodes listen on the loopback interface, for which the
        // user's certificates are not valid.
        variables.put(StoreConfig.ENVIRONMENT_PREFIX + "SECURITY_CERTIFICATES", "");
        return variables;
      }

      @Override
      public List<Path> classes(Node node) {
        return plan.overridingClasses().getOrDefault(node.role(), List.of());
      }
    };
  }

  /** Starts a store of the installed distribution and waits until it accepts purchases. */
  public static ThrowawayStore start(ThrowawayStorePlan plan)
      throws IOException, InterruptedException {
    return start(plan, Distribution.installed(), Duration.ZERO);
  }

  /**
   * Starts a store and waits until it accepts purchases. If the store is not ready in time, this
   * method stops the nodes, keeps their data and log files, and prints the path of these files.
   *
   * @param shutdownGrace how long the caller may take to close the store after this JVM has begun
   *     to shut down. After this time, a shutdown hook closes the store
   * @throws IOException if this machine cannot provide the files, ports or disks of the store
   */
  public static ThrowawayStore start(
      ThrowawayStorePlan plan, Distribution distribution, Duration shutdownGrace)
      throws IOException, InterruptedException {
    ThrowawayStore store = new ThrowawayStore(plan, distribution, shutdownGrace);
    try {
      Runtime.getRuntime().addShutdownHook(store.shutdownHook);
      store.startNodes();
      return store;
    } catch (IOException | InterruptedException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  private void startNodes() throws IOException, InterruptedException {
    List<String> withData = config.replicas().stream().map(Node::name).toList();
    if (plan.support().contains(Support.LOOP_DISKS)) {
      disks.mountLoopDisks(withData);
    }
    if (plan.support().contains(Support.DISK_FAULTS)) {
      disks.compileLibraries(withData);
    }
    Path catalog = Files.writeString(directory.resolve("catalog.csv"), plan.catalog(), UTF_8);
    try {
      cluster.startUntilReady(config.nodes(), catalog, Deadline.in(START_TIMEOUT));
    } catch (ToyctlException e) {
      if (e.exitCode() != ExitCode.TIMED_OUT) {
        throw e;
      }
      // Keeps the files. The failed start has stopped the nodes, so only their log files can show
      // why they were not ready.
      keepFiles = true;
      String why = e instanceof NotReadyException late ? late.reasons() : e.why();
      throw new ToyctlException(e.exitCode(), e.what(), why, null, e);
    }
  }

  public StoreConfig config() {
    return config;
  }

  /** Returns the directory in which the nodes keep their data and log files. */
  public Path data() {
    return data;
  }

  /** Returns the URLs of the front ends, lowest id first. */
  public List<String> frontEnds() {
    return config.nodes(Role.FRONTEND).reversed().stream().map(config::url).toList();
  }

  /** Returns the names of all nodes with this role. */
  public List<String> names(Role role) {
    return config.nodes(role).stream().map(Node::name).toList();
  }

  /** Returns the names of all nodes. */
  public List<String> names() {
    return config.nodes().stream().map(Node::name).toList();
  }

  /**
   * Returns the proxies that inject faults between the nodes, or empty if the plan does not support
   * network faults.
   */
  public Optional<FaultyNetwork> network() {
    return Optional.ofNullable(network);
  }

  /**
   * Returns the library that injects disk faults into each replica, by node name. The map is empty
   * if the plan or this machine does not support disk faults.
   */
  public Map<String, DiskFaultShim> diskFaultLibraries() {
    return disks.libraries();
  }

  /**
   * Returns the loop-mounted file system of each replica, by node name. The map is empty if the
   * plan or this machine does not support loop disks.
   */
  public Map<String, LoopDisk> loopDisks() {
    return disks.loopDisks();
  }

  /** Returns a client of the nodes' internal HTTP interface. */
  public NodeClient client() {
    return client;
  }

  @Override
  public ProcessHandle process(String node) throws IOException {
    return cluster
        .process(config.node(node))
        .orElseThrow(() -> new IOException(node + " is not running"));
  }

  @Override
  public boolean isRunning(String node) {
    return cluster.process(config.node(node)).isPresent();
  }

  @Override
  public boolean listens(String name) throws IOException {
    Node node = config.node(name);
    for (int port : List.of(config.httpPort(node), config.observePort(node))) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(node.host(), port), 10_000);
      } catch (ConnectException _) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void kill(Iterable<String> nodes) throws IOException, InterruptedException {
    cluster.stop(list(nodes), true, Deadline.in(STOP_TIMEOUT)).requireGone(true);
  }

  @Override
  public void start(Iterable<String> nodes) throws InterruptedException {
    List<Node> wanted = list(nodes).stream().map(config::node).toList();
    List<String> running = list(nodes).stream().filter(this::isRunning).toList();
    Deadline deadline = Deadline.in(START_TIMEOUT);
    try {
      var _ = cluster.start(wanted, deadline);
    } catch (ToyctlException e) {
      if (running.stream().allMatch(this::isRunning)) {
        throw e;
      }
      // A node was still running when this method began, but has since halted because of an
      // injected fault. The first attempt did not restart that node, so try once more.
      var _ = cluster.start(wanted, deadline);
    }
  }

  private static List<String> list(Iterable<String> names) {
    return StreamSupport.stream(names.spliterator(), false).toList();
  }

  /**
   * Waits until an order replica is the leader, and returns its name.
   *
   * @param excluded the name of a replica that is ignored even if it reports that it leads, or null
   * @throws ToyctlException if no replica is the leader within the timeout
   */
  public String awaitLeader(@Nullable String excluded, Duration timeout)
      throws InterruptedException {
    return leaderFinder.await(Role.ORDER, excluded, timeout).node();
  }

  /** Waits until a replica with this role is the leader, and returns its name. */
  public String awaitLeaderOf(Role role, Duration timeout) throws InterruptedException {
    return leaderFinder.await(role, null, timeout).node();
  }

  /** Waits until a replica with this role is the leader, and returns that leader's Raft term. */
  public long awaitTerm(Role role, Duration timeout) throws InterruptedException {
    return Objects.requireNonNull(leaderFinder.await(role, null, timeout).term());
  }

  /** Returns why the process of a node last ended, according to the node's log file. */
  public String exitReason(String node) {
    return logCollector.exitReason(node);
  }

  /** Returns the end of each node's log file, with a thread dump of each running node. */
  public String nodeLogs() throws InterruptedException {
    return logCollector.collect();
  }

  /** Sets whether {@link #close} keeps the files of the store for an investigation. */
  public void keepFiles(boolean keep) {
    keepFiles = keep;
  }

  /**
   * Runs as the shutdown hook, and waits until the code that started the store has closed it. If
   * that takes longer than {@code shutdownGrace}, this method closes the store and deletes all
   * files. A user who interrupts an experiment does not need the files.
   */
  private void closeAtShutdown() {
    try {
      if (released.await(shutdownGrace.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    keepFiles = false;
    close();
  }

  /**
   * Stops all nodes and deletes all files. The files are kept if the start timed out, or if a
   * caller has asked for that with {@link #keepFiles(boolean)}.
   */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    try {
      if (keepFiles) {
        // This call makes the nodes write thread dumps into their log files.
        var _ = nodeLogs();
        System.err.println("toyctl: the files and logs of the store are kept in " + directory);
      }
      var _ = cluster.stop(names(), true, Deadline.in(STOP_TIMEOUT));
      // A running replica writes an alarm into its log file if it finds that its data differ from
      // those of the majority. Print a warning for each such log file. An experiment detects a real
      // difference when it compares the replicas at its end, but only this warning reveals an alarm
      // that was raised although the data were equal.
      for (String log : NodeLog.containing(NodeLog.directory(data), ReplicaHashes.ALARM)) {
        System.err.println("toyctl: " + log + " says that its node " + ReplicaHashes.ALARM);
      }
      if (network != null) {
        network.close();
      }
      disks.unmount();
      if (!keepFiles) {
        DurableFiles.deleteTree(directory);
      }
    } catch (IOException e) {
      System.err.println("toyctl: " + directory + " cannot be deleted: " + ErrorText.reason(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      http.close();
      released.countDown();
      removeShutdownHook();
    }
  }

  private void removeShutdownHook() {
    if (!Thread.currentThread().equals(shutdownHook)) {
      try {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
      } catch (IllegalStateException _) {
        // The process is ending. The shutdown hook does nothing, because the store is closed.
      }
    }
  }
}
