package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.settings.ConfigException;
import toystore.settings.LogFileSettings;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.MonitoringData;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.datadir.StartedProcesses;

/**
 * Restarts nodes whose processes ended although no user stopped the nodes. A supervisor can be
 * killed at any time. Another supervisor can then take over, because all necessary state is in the
 * <em>run files</em> ({@link RunFile}), which record the process of each node and whether the node
 * should run.
 */
public final class Supervisor {
  private static final Duration POLL = Duration.ofMillis(100);

  /**
   * The time between two reads of the run files while all nodes run. Between these reads, the
   * supervisor only polls whether the processes are alive.
   */
  private static final Duration IDLE_CHECK_INTERVAL = Duration.ofSeconds(1);

  private static final Duration IDLE_POLL = Duration.ofMillis(200);

  /** How long a restart may wait for the lock of the data directory. */
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

  private final Path data;
  private final RunFiles runs;
  private final Supplier<Cluster> cluster;
  private final @Nullable Path catalog;
  private final LogFileSettings logs;
  private final Consumer<String> log;
  private final Map<String, SupervisedNode> supervisedNodes = new HashMap<>();

  /**
   * The supervisor's state for one node: its latest process, its failures, and its next restart.
   */
  private static final class SupervisedNode {
    final RestartPolicy policy = new RestartPolicy();

    /** The run file of the latest process of the node, or null if the node should not run. */
    @Nullable RunFile process;

    /** The monotonic time in nanoseconds at which the supervisor first saw {@link #process}. */
    long seenNanos;

    /** The monotonic time in nanoseconds of the next restart, if a restart is planned. */
    long restartNanos;

    boolean restartPlanned;

    /** The last logged reason why the node does not run, or null if the node runs. */
    @Nullable String failure;
  }

  /**
   * Creates the supervisor of a data directory.
   *
   * @param cluster creates a {@link Cluster} from the current settings of the store. The supervisor
   *     calls it before each restart, because a user might have added nodes since the last restart
   * @param catalog the file with the products of a new catalog, or null for the distribution's
   *     default file
   * @param logs the size limits at which the supervisor rotates the log files of Prometheus and
   *     Grafana
   * @param log receives one line for each crash and each restart
   */
  public Supervisor(
      Path data,
      Supplier<Cluster> cluster,
      @Nullable Path catalog,
      LogFileSettings logs,
      Consumer<String> log) {
    this.data = data;
    this.runs = new RunFiles(data);
    this.cluster = cluster;
    this.catalog = catalog;
    this.logs = logs;
    this.log = log;
  }

  /**
   * Repeatedly checks all nodes that have a run file, until the thread is interrupted or the run
   * file of the supervisor no longer describes this process.
   */
  public void run(long ownPid) throws InterruptedException {
    String failure = "";
    while (true) {
      List<ProcessHandle> running = List.of();
      try {
        Optional<Long> recorded = runs.supervisor().map(RunFile::pid);
        if (recorded.isEmpty() && !StartedProcesses.of(data).all().isEmpty()) {
          // The supervisor's run file is gone while nodes still run, so the data directory was
          // probably moved. Wait in case it is moved back, and restart no node until then.
          Thread.sleep(IDLE_CHECK_INTERVAL);
          continue;
        }
        if (recorded.filter(pid -> pid == ownPid).isEmpty()) {
          log.accept(
              "ends, because " + runs.supervisorPath() + " is gone or names another process");
          return;
        }
        checkAll();
        running = processesIfAllRun();
        MonitoringData.rotateLogs(data, logs);
        failure = "";
      } catch (IOException | UncheckedIOException | ToyctlException e) {
        // Keep running, because the disk may work again later. A failed read is no evidence that
        // this supervisor was stopped or replaced.
        String reason = FailureText.reasonWithPath(e);
        if (!reason.equals(failure)) {
          log.accept("a check has failed: " + reason);
          failure = reason;
        }
      }
      awaitNextCheck(running);
    }
  }

  /**
   * Returns the processes of all nodes that should run, or an empty list if any of these processes
   * has ended.
   */
  private List<ProcessHandle> processesIfAllRun() throws IOException {
    List<Optional<ProcessHandle>> processes =
        runs.nodes().stream()
            .flatMap(node -> Stream.ofNullable(supervisedNodes.get(node)))
            .flatMap(supervised -> Stream.ofNullable(supervised.process))
            .map(RunFile::process)
            .toList();
    return processes.contains(Optional.empty())
        ? List.of()
        : processes.stream().map(Optional::orElseThrow).toList();
  }

  /**
   * Waits until the next check is due, or until one of the processes ends. This method polls,
   * because Java gets no notification when a process that is not its child ends.
   */
  private static void awaitNextCheck(List<ProcessHandle> running) throws InterruptedException {
    if (running.isEmpty()) {
      Thread.sleep(POLL);
      return;
    }
    Deadline end = Deadline.in(IDLE_CHECK_INTERVAL);
    do {
      Thread.sleep(IDLE_POLL);
    } while (!end.passed() && running.stream().allMatch(ProcessLiveness::isAlive));
  }

  private void checkAll() throws IOException, InterruptedException {
    for (String node : runs.nodes()) {
      SupervisedNode supervised =
          supervisedNodes.computeIfAbsent(node, name -> new SupervisedNode());
      try {
        check(node, supervised);
      } catch (IOException | ToyctlException | ConfigException e) {
        // The reason might be temporary, such as a port that is not free yet. The supervisor tries
        // again.
        new StartObstacles(data).recordFailure(e);
        logFailure(supervised, node + " could not be started: " + FailureText.reasonWithPath(e));
      }
    }
  }

  /** Logs why a node does not run, unless the same reason was the last one logged for the node. */
  private void logFailure(SupervisedNode supervised, String reason) {
    if (!reason.equals(supervised.failure)) {
      log.accept(reason + "; the node is restarted until it runs");
      supervised.failure = reason;
    }
  }

  private void check(String node, SupervisedNode supervised)
      throws IOException, InterruptedException {
    RunFile run = runs.read(node).orElse(null);
    if (run == null || run.desired() != RunFile.DesiredState.RUN) {
      supervised.process = null;
      supervised.restartPlanned = false;
      supervised.failure = null;
      return;
    }
    long now = System.nanoTime();
    if (supervised.process == null || !supervised.process.sameProcess(run)) {
      if (run.restarts() == 0) {
        supervised.policy.reset();
      }
      supervised.process = run;
      supervised.seenNanos = now;
      supervised.restartPlanned = false;
    }
    if (run.process().isPresent()) {
      if (supervised.failure != null
          && now - supervised.seenNanos >= RestartPolicy.STABLE.toNanos()) {
        log.accept(node + " has been running for a minute again");
        supervised.failure = null;
      }
      return;
    }
    if (!supervised.restartPlanned) {
      planRestart(run, supervised, now);
    } else if (now - supervised.restartNanos >= 0) {
      // If the restart fails, the supervisor tries again after the longest delay.
      supervised.restartNanos = now + RestartPolicy.MAX_DELAY.toNanos();
      cluster.get().restart(run, catalog, Deadline.in(LOCK_TIMEOUT));
    }
  }

  private void planRestart(RunFile run, SupervisedNode supervised, long now) throws IOException {
    String reason = runs.exitReason(run);
    Duration delay = supervised.policy.ended(Duration.ofNanos(now - supervised.seenNanos));
    supervised.restartPlanned = true;
    supervised.restartNanos = now + delay.toNanos();
    logFailure(
        supervised,
        run.node() + " ended: " + (reason == null ? "its log contains no reason" : reason));
  }
}
