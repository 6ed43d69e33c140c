package toystore.toyctl.cluster.process;

import static java.util.function.Predicate.not;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodeLauncher.Mode;

/**
 * Starts and stops the processes of a store on this host, and waits until nodes are ready. Each
 * started node has a <em>run file</em> ({@link RunFile}), through which later commands and the
 * supervisor find its process.
 */
public final class Cluster {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private final StoreConfig config;
  private final Path data;
  private final RunFiles runs;
  private final NodeClient client;
  private final Consumer<String> notices;
  private final NodeStopper stopper;
  private final ProcessSharing sharing;
  private final Supplier<NodeLauncher> launcher;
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
    this.client = client;
    this.notices = notices;
    this.stopper = new NodeStopper(runs);
    this.sharing = new ProcessSharing(config, runs);
    this.launcher = launcher;
    this.supervisor = new SupervisorProcess(runs, launcher);
  }

  /**
   * Starts the nodes, except those that already run. If a user is stopping a node, this method
   * first waits until the node has ended. This method does not wait until the nodes are ready. If a
   * node cannot be started, this method stops the nodes that it has started.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   * @return the processes that this method started
   */
  public List<NodeProcess> launch(List<Node> nodes, @Nullable Path catalog, Deadline deadline)
      throws InterruptedException {
    return launch(nodes, catalog, Mode.BACKGROUND, deadline);
  }

  private List<NodeProcess> launch(
      List<Node> nodes, @Nullable Path catalog, Mode mode, Deadline deadline)
      throws InterruptedException {
    stopper.awaitStopping(nodes.stream().map(Node::name).toList(), deadline);
    List<NodeProcess> started = new ArrayList<>();
    try (Closeable _ = runs.lock(deadline)) {
      List<Node> missing =
          nodes.stream().filter(node -> runs.process(node.name()).isEmpty()).toList();
      new StartObstacles(data).checkNewCatalog(config, missing);
      NodePorts.requireFree(config, missing);
      NodeLauncher processes = launcher.get();
      processes.rememberSettings(config.nodes().getFirst());
      ClusterFile.claim(data, config);
      for (List<Node> together : sharing.forStart(missing, processes.canShare())) {
        List<NodeProcess> launched = processes.launch(together, catalog, mode);
        started.addAll(launched);
        for (NodeProcess process : launched) {
          runs.write(runFile(process));
        }
      }
      new StartObstacles(data).clear();
      return started;
    } catch (InterruptedException | RuntimeException e) {
      stopper.undo(started, e);
      throw e;
    } catch (IOException e) {
      stopper.undo(started, e);
      throw new ToyctlException(
          ExitCode.FAILED,
          "data directory " + data,
          "the directory cannot be used: " + FailureText.reasonWithPath(e),
          hasCatalog() ? "toyctl doctor" : "toyctl --data OTHER_DIRECTORY up",
          e);
    }
  }

  private RunFile runFile(NodeProcess process) {
    return RunFile.of(
        process.node().name(),
        process.process().toHandle(),
        config.url(process.node()),
        process.logStart());
  }

  /**
   * Starts the nodes, except those that already run. Returns when all the nodes are ready and each
   * replica has caught up with its leader.
   */
  public List<ReadyNode> start(List<Node> nodes, Deadline deadline) throws InterruptedException {
    return awaitCaughtUp(nodes, launch(nodes, null, deadline), false, deadline);
  }

  /**
   * Starts the nodes like {@link #start}, but does not wait until the replicas have caught up.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   */
  public void startUntilReady(List<Node> nodes, @Nullable Path catalog, Deadline deadline)
      throws InterruptedException {
    var _ = awaitReady(nodes, launch(nodes, catalog, deadline), deadline);
  }

  /**
   * Starts the nodes like {@link #start}, for a user who starts a store node by node. A node may be
   * unable to become ready only because other nodes of this host have not been started yet. This
   * method does not wait for such a node.
   */
  public List<ReadyNode> startPartOfStore(List<Node> nodes, Deadline deadline)
      throws InterruptedException {
    return awaitCaughtUp(nodes, launch(nodes, null, deadline), true, deadline);
  }

  /**
   * Starts a node in the terminal of this process, and returns before it is ready.
   *
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   */
  public AttachedNode attach(Node node, @Nullable Path catalog, Deadline deadline)
      throws InterruptedException {
    List<NodeProcess> started = launch(List.of(node), catalog, Mode.ATTACHED, deadline);
    if (started.isEmpty()) {
      throw running(node, "the node already runs; stop it first");
    }
    return new AttachedNode(started.getFirst(), runs, stopper);
  }

  /**
   * Heals stopped nodes: starts them so that they rejoin their groups and copy lost data from other
   * members.
   */
  public List<ReadyNode> heal(List<Node> nodes, Deadline deadline) throws InterruptedException {
    for (Node node : nodes) {
      HealPrecondition.requireOtherReplicas(config, node, client, runs, this::exitReason, deadline);
    }
    List<NodeProcess> started = launch(nodes, null, Mode.HEAL, deadline);
    if (started.size() < nodes.size()) {
      throw running(nodes.getFirst());
    }
    return awaitCaughtUp(nodes, started, false, deadline);
  }

  /**
   * Stops nodes so that they can be healed. This method stops a node in two cases. In the first,
   * the node keeps crashing and the supervisor keeps restarting it. In the second, the node runs
   * but serves no clients, while all other replicas of its group are ready. If one of the given
   * nodes is running and neither case applies to it, this method throws an exception.
   *
   * <p>If a stopped node shared its process with other nodes, this method starts those nodes again.
   */
  public void stopForHeal(List<Node> nodes, Deadline deadline)
      throws IOException, InterruptedException {
    Set<String> stopped = new LinkedHashSet<>();
    for (Node node : nodes) {
      boolean restarted = runs.read(node.name()).filter(run -> run.restarts() > 0).isPresent();
      boolean runsNow = runs.process(node.name()).isPresent();
      if (restarted
          && (!runsNow || client.probe(node, PROBE_TIMEOUT) instanceof ProbeResult.Refused)) {
        stopped.add(node.name());
      } else if (runsNow
          && HealPrecondition.isOnlyReplicaNotServing(config, node, client, deadline)) {
        stopped.addAll(sharing.inProcessOf(node.name()));
      } else if (runsNow) {
        throw running(node);
      }
    }
    if (!stopped.isEmpty()) {
      stopper.stop(List.copyOf(stopped), true, deadline).requireGone(true);
    }
    List<Node> others = stopped.stream().map(config::node).filter(not(nodes::contains)).toList();
    if (!others.isEmpty()) {
      List<NodeProcess> started = launch(others, null, deadline);
      List<Role> groups = nodes.stream().map(Node::role).toList();
      List<Node> needed = others.stream().filter(one -> groups.contains(one.role())).toList();
      var _ = awaitReady(needed, started, deadline);
    }
  }

  private @Nullable String exitReason(String node) {
    RunFile run = runs.read(node).orElse(null);
    return run == null ? null : runs.exitReason(run);
  }

  private ToyctlException running(Node node) {
    return running(node, "the node is running; only a stopped node can be healed");
  }

  private ToyctlException running(Node node, String why) {
    return new ToyctlException(
        ExitCode.IN_USE,
        node.name(),
        why,
        "toyctl stop " + String.join(" ", sharing.inProcessOf(node.name())));
  }

  /**
   * Restarts a node whose process ended, unless a user has stopped or started the node since then.
   *
   * @param ended the run file of the process that ended
   * @return whether the node was restarted
   */
  boolean restart(RunFile ended, @Nullable Path catalog, Deadline deadline)
      throws IOException, InterruptedException {
    Node node = config.node(ended.node());
    try (Closeable _ = runs.lock(deadline)) {
      if (!runs.read(node.name()).filter(ended::equals).isPresent()
          || ended.process().isPresent()) {
        return false;
      }
      List<Node> together = sharing.afterCrash(node);
      NodePorts.requireFree(config, together);
      List<NodeProcess> launched = launcher.get().launch(together, catalog, Mode.BACKGROUND);
      try {
        for (NodeProcess process : launched) {
          int restarts = runs.read(process.node().name()).orElse(ended).restarts();
          runs.write(runFile(process).withRestarts(restarts + 1));
        }
      } catch (IOException e) {
        // Without a run file, no command would find the process.
        stopper.end(launched);
        throw e;
      }
      new StartObstacles(data).clear();
      return true;
    }
  }

  /**
   * Starts the supervisor unless it is already running.
   *
   * @param always whether to start a supervisor in any case. If false, this method only replaces a
   *     supervisor that has crashed or was killed
   * @return the pid of the supervisor, or empty if no supervisor runs
   */
  public Optional<Long> supervise(boolean always, @Nullable Path catalog, Deadline deadline)
      throws IOException, InterruptedException {
    return supervisor.start(always, catalog, deadline);
  }

  /**
   * Makes this process the supervisor, and starts the nodes without waiting until they are ready.
   *
   * <p>If an earlier supervisor was killed, for example by a power loss, the run files of its nodes
   * still exist. The new supervisor restarts these nodes by itself, except those that a user has
   * stopped. However, it skips a node whose run file the power loss has left empty. So after a
   * killed supervisor, this method starts only the nodes with an empty run file.
   *
   * @param timeout the time limit of each step
   */
  public void becomeSupervisor(List<Node> nodes, @Nullable Path catalog, Duration timeout)
      throws IOException, InterruptedException {
    boolean continues = supervisor.wasKilled();
    List<String> recorded = runs.nodes();
    kill(stopper.stillStopping(recorded, Deadline.in(timeout)), "the last stop has not ended");
    List<Node> wanted =
        continues
            ? nodes.stream()
                .filter(node -> recorded.contains(node.name()) && runs.read(node.name()).isEmpty())
                .toList()
            : nodes;
    if (!wanted.isEmpty()) {
      var _ = launch(wanted, catalog, Deadline.in(timeout));
    }
    supervisor.become(Deadline.in(timeout));
  }

  private void kill(List<String> nodes, String why) throws InterruptedException {
    if (!nodes.isEmpty()) {
      stopper.kill(nodes);
      notices.accept(why + "; killed " + String.join(", ", nodes));
    }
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
    return awaitReady(nodes, started, false, deadline).statuses();
  }

  private ReadinessWait.Result awaitReady(
      List<Node> nodes, List<NodeProcess> started, boolean partOfStore, Deadline deadline)
      throws InterruptedException {
    try (SocketNodeCaller caller = new SocketNodeCaller(PROBE_TIMEOUT)) {
      NodeClient polls = client.polling(caller);
      return new ReadinessWait(
              config,
              runs,
              polls,
              stopper,
              new WaitMonitor(config, runs, polls, notices, partOfStore))
          .await(nodes, started, deadline);
    }
  }

  /** Throws an exception with the reason if the process of a node of this host has ended. */
  public void requireRunning(Node node) {
    runs.requireRunning(node.name());
  }

  /** Waits until the nodes are ready, and each replica has caught up with its leader. */
  private List<ReadyNode> awaitCaughtUp(
      List<Node> nodes, List<NodeProcess> started, boolean partOfStore, Deadline deadline)
      throws InterruptedException {
    List<String> names = started.stream().map(process -> process.node().name()).toList();
    ReadinessWait.Result result = awaitReady(nodes, started, partOfStore, deadline);
    List<ReadyNode> readyNodes = new ArrayList<>();
    for (Map.Entry<Node, NodeStatus> entry : result.statuses().entrySet()) {
      Node node = entry.getKey();
      NodeStatus status = entry.getValue();
      List<String> waitsFor = result.waitsFor().get(node);
      if (node.role() != Role.FRONTEND && waitsFor == null) {
        try (SocketNodeCaller caller = new SocketNodeCaller(PROBE_TIMEOUT)) {
          status =
              new CatchUpWait(config, runs, client.polling(caller)).await(node, status, deadline);
        }
      }
      readyNodes.add(
          new ReadyNode(
              node.name(),
              status.state(),
              status.pid(),
              names.contains(node.name()),
              status.missed(),
              waitsFor));
    }
    return List.copyOf(readyNodes);
  }

  /**
   * Stops the nodes at the same time, and waits until their processes have ended.
   *
   * @param kill whether to send SIGKILL instead of SIGTERM
   * @throws ToyctlException if this would stop other nodes too
   */
  public StopResult stop(List<String> nodes, boolean kill, Deadline deadline)
      throws IOException, InterruptedException {
    sharing.requireWholeProcesses(nodes, kill ? "stop --kill" : "stop");
    return stopper.stop(nodes, kill, deadline);
  }

  /**
   * Throws an exception if this node shares its process with other nodes, and so cannot stop alone.
   */
  public void requireOwnProcess(Node node) {
    sharing.requireWholeProcesses(List.of(node.name()), "stop");
  }

  /**
   * Splits nodes into sets that must restart together, because they share a process now or will
   * share one after the restart. Pass each set to {@link #restart(List, Duration, Duration,
   * Consumer)}.
   *
   * @throws ToyctlException if restarting these nodes would stop other nodes too
   */
  public List<List<Node>> restartSets(List<Node> nodes) {
    return sharing.forRestart(nodes);
  }

  /**
   * Stops nodes together and starts them again. A node that does not stop in time is killed, which
   * loses no acknowledged change. Without the kill, this method would have to give up. The node
   * would then finish stopping later, and nobody would start it again.
   *
   * @param progress receives a message before several nodes stop together, and for each node that
   *     is killed
   */
  public List<ReadyNode> restart(
      List<Node> nodes, Duration stopTime, Duration startTime, Consumer<String> progress)
      throws IOException, InterruptedException {
    List<String> names = nodes.stream().map(Node::name).toList();
    if (names.size() > 1) {
      progress.accept("restarting " + String.join(", ", names) + " together (jvm.one-process)");
    }
    List<String> notStopped = stop(names, false, Deadline.in(stopTime)).stillRunning();
    Deadline deadline = Deadline.in(startTime);
    if (!notStopped.isEmpty()) {
      notStopped.forEach(name -> progress.accept(name + " did not stop in time and is killed"));
      stop(notStopped, true, deadline).requireGone(true);
    }
    return start(nodes, deadline);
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
            // Skip a front end that shares its process with other nodes. Such a process stops its
            // front ends first by itself.
            .filter(name -> sharing.inProcessOf(name).size() == 1)
            .toList();
    StopResult first = stop(frontEnds, false, deadline);
    List<String> others = runs.nodes().stream().filter(name -> !frontEnds.contains(name)).toList();
    return first
        .and(stop(others, false, deadline))
        .and(NodeStopper.stopUnrecorded(data, false, deadline));
  }

  /**
   * Does the same as {@link #stopAll}, and kills the processes if that fails. It can fail because a
   * node hangs, because a hung supervisor holds the lock of the data directory, or because the lock
   * cannot be taken on a read-only disk.
   */
  public StopResult stopAllOrKill(Duration timeout) throws IOException, InterruptedException {
    List<String> running = withProcess();
    try {
      StopResult result = stopAll(Deadline.in(timeout));
      result.requireGone(false);
      return result;
    } catch (IOException | ToyctlException e) {
      runs.supervisor().flatMap(RunFile::process).ifPresent(ProcessHandle::destroyForcibly);
      kill(withProcess(), FailureText.reasonWithPath(e));
      StopResult unrecorded = NodeStopper.stopUnrecorded(data, true, Deadline.in(timeout));
      // Call stopAll again to delete the run files of the killed processes.
      return new StopResult(running, stopAll(Deadline.in(timeout)).stillRunning()).and(unrecorded);
    }
  }

  private List<String> withProcess() throws IOException {
    return runs.nodes().stream().filter(node -> runs.process(node).isPresent()).toList();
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
