package toystore.toyctl.cluster.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.CrashLog;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartedProcesses;

/**
 * Stops or kills nodes. Also stops the nodes of a launch that failed. Each started node has a
 * <em>run file</em> ({@link RunFile}), which identifies its process.
 */
final class NodeStopper {
  /** How long nodes of a failed launch may take to stop before they are killed. */
  private static final Duration UNDO_TIME = Duration.ofSeconds(5);

  /**
   * How long to wait for a killed process to end. A process that takes longer is blocked by a
   * hanging disk.
   */
  private static final Duration KILL_TIME = Duration.ofSeconds(20);

  private final RunFiles runs;

  NodeStopper(RunFiles runs) {
    this.runs = runs;
  }

  /**
   * Sends a signal to all nodes at once and waits until their processes have ended. This method
   * also works if the disk is full.
   *
   * @param kill whether to send SIGKILL instead of SIGTERM
   */
  StopResult stop(List<String> nodes, boolean kill, Deadline deadline)
      throws IOException, InterruptedException {
    if (nodes.stream().allMatch(node -> runs.read(node).isEmpty())) {
      return new StopResult(List.of(), List.of());
    }
    List<RunFile> stopping;
    try (Closeable _ = runs.lock(deadline)) {
      stopping = nodes.stream().flatMap(node -> runs.read(node).stream()).toList();
      // Mark the nodes as stopping before sending the signals, so that the supervisor does not
      // mistake the end of a process for a crash.
      for (RunFile run : stopping) {
        new CrashLog(runs).addCrash(run.node());
        runs.markAsStopping(run.node());
      }
    }
    StopResult result = stopProcesses(stopping, kill, deadline);
    for (RunFile run : stopping) {
      if (!result.stillRunning().contains(run.node())) {
        runs.deleteStopped(run.node());
      }
    }
    return result;
  }

  private StopResult stopProcesses(List<RunFile> stopping, boolean kill, Deadline deadline)
      throws InterruptedException {
    Map<String, ProcessHandle> processes = new LinkedHashMap<>();
    stopping.forEach(run -> run.process().ifPresent(process -> processes.put(run.node(), process)));
    StopResult result = signal(processes, kill, deadline);
    stopping.stream()
        .filter(run -> kill && result.stopped().contains(run.node()))
        .forEach(new CrashLog(runs)::addKill);
    return result;
  }

  /**
   * Stops the node processes that were started with this data directory but whose run files are
   * gone. This method creates no file.
   */
  static StopResult stopUnrecorded(Path data, boolean kill, Deadline deadline)
      throws InterruptedException {
    RunFiles runs = new RunFiles(data);
    Map<String, ProcessHandle> processes = new LinkedHashMap<>();
    for (StartedProcesses.Started started : StartedProcesses.of(data).all()) {
      started.nodes().stream()
          .filter(node -> runs.process(node).isEmpty())
          .forEach(node -> processes.put(node, started.process()));
    }
    return signal(processes, kill, deadline);
  }

  private static StopResult signal(
      Map<String, ProcessHandle> processes, boolean kill, Deadline deadline)
      throws InterruptedException {
    for (Map.Entry<String, ProcessHandle> entry : processes.entrySet()) {
      ProcessHandle process = entry.getValue();
      if (!(kill ? process.destroyForcibly() : process.destroy())) {
        requireOwnProcess(entry.getKey(), process);
      } else if (!kill) {
        ProcessLiveness.resume(process);
      }
    }
    List<String> stillRunning = new ArrayList<>();
    for (Map.Entry<String, ProcessHandle> entry : processes.entrySet()) {
      if (!ProcessLiveness.awaitEnd(entry.getValue(), deadline)) {
        stillRunning.add(entry.getKey());
      }
    }
    return new StopResult(
        processes.keySet().stream().filter(node -> !stillRunning.contains(node)).toList(),
        stillRunning);
  }

  /**
   * Handles a process to which no signal could be sent. Does nothing if the process has ended. If
   * it is still alive, it must belong to another user, and this method throws an exception.
   */
  private static void requireOwnProcess(String node, ProcessHandle process) {
    if (ProcessLiveness.isAlive(process)) {
      String user = process.info().user().orElse("another user");
      throw new ToyctlException(
          ExitCode.FAILED,
          node,
          "permission denied: process " + process.pid() + " belongs to " + user,
          "sudo toyctl stop " + node);
    }
  }

  /**
   * If a user is stopping some of these nodes, waits until they have ended.
   *
   * @throws ToyctlException if a process is still running when the deadline passes
   */
  void awaitStopping(List<String> nodes, Deadline deadline) throws InterruptedException {
    new StopResult(List.of(), stillStopping(nodes, deadline)).requireGone(false);
  }

  /** Waits as {@link #awaitStopping} does, and returns the nodes that have not ended. */
  List<String> stillStopping(List<String> nodes, Deadline deadline) throws InterruptedException {
    List<String> stillRunning = new ArrayList<>();
    for (String node : nodes) {
      Optional<ProcessHandle> process =
          runs.read(node)
              .filter(run -> run.desired() == RunFile.DesiredState.STOP)
              .flatMap(RunFile::process);
      if (process.isPresent() && !ProcessLiveness.awaitEnd(process.get(), deadline)) {
        stillRunning.add(node);
      }
    }
    return stillRunning;
  }

  /** Kills nodes and waits for their end. This method needs no lock, and changes no run file. */
  void kill(List<String> nodes) throws InterruptedException {
    List<RunFile> files = nodes.stream().flatMap(node -> runs.read(node).stream()).toList();
    stopProcesses(files, true, Deadline.in(KILL_TIME)).requireGone(true);
  }

  /**
   * Stops the nodes of a launch that failed. If the supervisor has already restarted one of these
   * nodes, this method stops the new process too. The caller must not hold the lock of the data
   * directory.
   *
   * @param cause the exception that made the launch fail; this method adds further failures to the
   *     exception as suppressed exceptions
   */
  void undo(List<NodeProcess> started, Exception cause) {
    try {
      StopResult result = stop(recorded(started), false, Deadline.in(UNDO_TIME));
      var _ = stop(result.stillRunning(), true, Deadline.in(UNDO_TIME));
    } catch (IOException | RuntimeException e) {
      cause.addSuppressed(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    end(started);
  }

  /**
   * Returns the names of those started nodes whose run file still describes the process from this
   * launch, or a replacement that the supervisor has started. If a run file describes any other
   * process, another user may have started that node in the meantime, so the node is left out.
   */
  private List<String> recorded(List<NodeProcess> started) {
    return started.stream()
        .filter(node ->
            runs.read(node.node().name())
                .filter(run -> run.pid() == node.process().pid() || run.restarts() > 0)
                .isPresent())
        .map(node -> node.node().name())
        .toList();
  }

  /**
   * Ends these processes directly, so that it also works for a process without a run file. Sends
   * SIGTERM first, and SIGKILL after {@link #UNDO_TIME}.
   */
  void end(List<NodeProcess> processes) {
    processes.forEach(node -> node.process().destroy());
    Deadline deadline = Deadline.in(UNDO_TIME);
    try {
      for (NodeProcess node : processes) {
        if (!ProcessLiveness.awaitEnd(node.process().toHandle(), deadline)) {
          node.process().destroyForcibly();
        }
      }
    } catch (InterruptedException _) {
      processes.forEach(node -> node.process().destroyForcibly());
      Thread.currentThread().interrupt();
    }
  }
}
