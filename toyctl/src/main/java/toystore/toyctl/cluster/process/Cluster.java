package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.client.cluster.ProbeResult;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.message.NodeStatus;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ExitReason;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Starts and stops the processes of a store on this host, and waits until nodes are ready. */
public final class Cluster {
  /** The end of the reason that {@link #awaitReady} gives if its deadline passes. */
  public static final String NODES_STILL_RUN = "; the started nodes continue to run";

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private final StoreConfig config;
  private final Path data;
  private final RunFiles runs;
  private final EndedProcesses endedProcesses;
  private final NodeClient client;
  private final WaitMonitor monitor;
  private final NodeStopper stopper;
  private final LockedLauncher launcher;
  private final SupervisorProcess supervisor;

  public Cluster(
      StoreConfig config, Path data, Supplier<NodeLauncher> launcher, NodeClient client) {
    this(config, data, launcher, client, notice -> {});
  }

  /**
   * @param notices receives each sentence that the user should read while this object waits for
   *     nodes
   */
  public Cluster(
      StoreConfig config,
      Path data,
      Supplier<NodeLauncher> launcher,
      NodeClient client,
      Consumer<String> notices) {
    this.config = config;
    this.data = data;
    this.runs = new RunFiles(data);
    this.endedProcesses = new EndedProcesses(data, runs);
    this.client = client;
    this.monitor = new WaitMonitor(config, runs, client, notices);
    this.stopper = new NodeStopper(runs);
    this.launcher = new LockedLauncher(config, data, runs, launcher, stopper);
    this.supervisor = new SupervisorProcess(runs, launcher);
  }

  /**
   * Starts the nodes, except those that already run. This method does not wait until the nodes are
   * ready. If a node cannot be started, this method stops the nodes that it has started.
   *
   * @param catalog the file with the products of a new catalog, or null for the shipped file
   * @return the processes that this method started
   */
  public List<NodeProcess> launch(List<Node> nodes, @Nullable Path catalog, Deadline deadline)
      throws InterruptedException {
    return launch(nodes, catalog, DetachedProcess::start, deadline);
  }

  /** Does the same as {@link #launch(List, Path, Deadline)}, but with the given starter. */
  public List<NodeProcess> launch(
      List<Node> nodes, @Nullable Path catalog, ProcessStarter starter, Deadline deadline)
      throws InterruptedException {
    return launcher.launch(nodes, catalog, false, starter, deadline);
  }

  /**
   * Heals a stopped node: starts the node so that it rejoins its group and copies lost data from
   * other members.
   */
  NodeProcess launchToHeal(Node node, Deadline deadline) throws InterruptedException {
    if (runs.process(node.name()).isPresent()) {
      throw running(node);
    }
    HealPrecondition.requireOtherReplicas(config, node, client, this::exitReason, deadline);
    List<NodeProcess> started =
        launcher.launch(List.of(node), null, true, DetachedProcess::start, deadline);
    if (started.isEmpty()) {
      throw running(node);
    }
    return started.getFirst();
  }

  private @Nullable String exitReason(String node) {
    RunFile run = runs.read(node).orElse(null);
    return run == null ? null : ExitReason.of(NodeLog.path(data, node), run.logStart());
  }

  private static ToyctlException running(Node node) {
    return new ToyctlException(
        ExitCode.IN_USE,
        node.name(),
        "the node is running; only a stopped node can be healed",
        "toyctl stop " + node.name());
  }

  boolean restart(RunFile ended, @Nullable Path catalog, Deadline deadline)
      throws IOException, InterruptedException {
    return launcher.restart(ended, catalog, deadline);
  }

  /**
   * Starts the supervisor unless it is already running.
   *
   * @param always whether to start a supervisor even if the store had no supervisor before
   * @return the pid of the supervisor, or empty if no supervisor runs
   */
  public Optional<Long> supervise(boolean always, @Nullable Path catalog, Deadline deadline)
      throws IOException, InterruptedException {
    return supervisor.start(always, catalog, deadline);
  }

  /**
   * Makes this process the supervisor, and starts the nodes without waiting until they are ready.
   * If an earlier supervisor was killed, for example by a power loss, this method starts no nodes:
   * the supervisor restarts those that no user has stopped.
   */
  public void becomeSupervisor(List<Node> nodes, @Nullable Path catalog, Deadline deadline)
      throws IOException, InterruptedException {
    if (!supervisor.wasKilled()) {
      var _ = launch(nodes, catalog, deadline);
    }
    supervisor.become(deadline);
  }

  /**
   * Waits until all nodes are ready. If one of the started processes ends, this method stops all
   * started processes. If the deadline passes, the started processes continue to run.
   *
   * @param started the processes that this program has started; all other nodes were already
   *     running
   * @return the status of each node
   */
  public Map<Node, NodeStatus> awaitReady(
      List<Node> nodes, List<NodeProcess> started, Deadline deadline) throws InterruptedException {
    return new ReadinessWait(config, endedProcesses, client, stopper, monitor)
        .await(nodes, started, deadline);
  }

  /** Throws an exception with the reason if the process of a node of this host has ended. */
  public void requireRunning(Node node) {
    endedProcesses.requireRunning(node);
  }

  /** Waits until a replica has caught up with the leader of its group. */
  NodeStatus awaitCaughtUp(Node node, NodeStatus status, Deadline deadline)
      throws InterruptedException {
    return new CatchUpWait(config, endedProcesses, client).await(node, status, deadline);
  }

  /**
   * Stops the nodes at the same time, and waits until their processes have ended.
   *
   * @param kill whether to send SIGKILL instead of SIGTERM
   */
  public StopResult stop(List<String> nodes, boolean kill, Deadline deadline)
      throws IOException, InterruptedException {
    return stopper.stop(nodes, kill, deadline);
  }

  /**
   * Stops the supervisor and all nodes that toyctl started on this host. The front ends stop before
   * the other nodes, so that the front ends can still answer pending requests.
   */
  public StopResult stopAll(Deadline deadline) throws IOException, InterruptedException {
    supervisor.stop(deadline);
    List<String> frontEnds =
        config.nodes(Role.FRONTEND).stream()
            .map(Node::name)
            .filter(name -> runs.read(name).isPresent())
            .toList();
    StopResult first = stop(frontEnds, false, deadline);
    List<String> others = runs.nodes().stream().filter(name -> !frontEnds.contains(name)).toList();
    return first.and(stop(others, false, deadline));
  }

  /**
   * The nodes of this host that are running, including nodes without a run file. A command must not
   * delete the data of these nodes.
   */
  public List<String> running() throws InterruptedException {
    List<Node> local = NodePorts.local(config.nodes());
    return ParallelTasks.forEach(
            local,
            node ->
                runs.process(node.name()).isPresent()
                    || !(client.probe(node, PROBE_TIMEOUT) instanceof ProbeResult.Refused))
        .entrySet()
        .stream()
        .filter(Map.Entry::getValue)
        .map(entry -> entry.getKey().name())
        .toList();
  }

  /**
   * The process of a node that toyctl started on this host, or empty if no such process is alive.
   */
  public Optional<ProcessHandle> process(Node node) {
    return runs.process(node.name());
  }

  /** Whether the process of a node is alive, and no user is stopping the node. */
  public boolean continuesToRun(Node node) {
    return runs.read(node.name())
        .filter(run -> run.desired() != RunFile.DesiredState.STOP)
        .flatMap(RunFile::process)
        .isPresent();
  }

  public Path log(Node node) {
    return NodeLog.path(data, node.name());
  }

  /**
   * Whether the data directory already contains a catalog. A catalog reads the file with its
   * products only at the first start.
   */
  public boolean hasCatalog() {
    return config.nodes(Role.CATALOG).stream()
        .anyMatch(node -> Files.exists(data.resolve(node.name())));
  }
}
