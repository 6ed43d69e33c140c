package toystore.toyctl.cluster.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Starts and ends the process that runs the {@link Supervisor}. */
final class SupervisorProcess {
  private static final Duration SIGTERM_TIME = Duration.ofSeconds(2);

  private final RunFiles runs;
  private final Supplier<NodeLauncher> launcher;

  SupervisorProcess(RunFiles runs, Supplier<NodeLauncher> launcher) {
    this.runs = runs;
    this.launcher = launcher;
  }

  /**
   * Starts the supervisor unless it is already running.
   *
   * @param always whether to start a supervisor in any case. If false, this method only replaces a
   *     supervisor that has crashed or was killed
   * @return the pid of the supervisor, or empty if no supervisor runs
   */
  Optional<Long> start(boolean always, @Nullable Path catalog, Deadline deadline)
      throws IOException, InterruptedException {
    try (Closeable _ = runs.lock(deadline)) {
      Optional<RunFile> known = runs.supervisor();
      Optional<Long> running = known.flatMap(RunFile::process).map(ProcessHandle::pid);
      if (running.isPresent() || (!always && known.isEmpty())) {
        return running;
      }
      Process process = launcher.get().launchSupervisor(catalog);
      runs.writeSupervisor(RunFile.of(RunFiles.SUPERVISOR, process.toHandle(), "", 0));
      return Optional.of(process.pid());
    }
  }

  /**
   * Returns whether the previous supervisor of the store was killed rather than stopped. In that
   * case, the next supervisor takes over the nodes that the killed supervisor was watching.
   *
   * @throws ToyctlException if a supervisor is running
   */
  boolean wasKilled() {
    Optional<RunFile> known = runs.supervisor();
    if (known.flatMap(RunFile::process).isPresent()) {
      throw new ToyctlException(
          ExitCode.IN_USE, "supervisor", "the store already has a supervisor", "toyctl down");
    }
    return known.isPresent();
  }

  /** Records that this process is the supervisor. */
  void become(Deadline deadline) throws IOException, InterruptedException {
    try (Closeable _ = runs.lock(deadline)) {
      runs.writeSupervisor(RunFile.of(RunFiles.SUPERVISOR, ProcessHandle.current(), "", 0));
    }
  }

  /**
   * Ends the supervisor. This method holds the lock of the data directory, so the supervisor cannot
   * be in the middle of starting a node.
   */
  void stop(Deadline deadline) throws IOException, InterruptedException {
    if (runs.supervisor().isEmpty()) {
      return;
    }
    try (Closeable _ = runs.lock(deadline)) {
      Optional<ProcessHandle> process = runs.supervisor().flatMap(RunFile::process);
      if (process.isPresent()) {
        // Try SIGTERM first. The resulting exit code tells systemd that the stop was intended, so
        // systemd does not restart the supervisor.
        boolean _ = process.get().destroy();
        if (!ProcessLiveness.awaitEnd(process.get(), Deadline.in(deadline.atMost(SIGTERM_TIME)))) {
          boolean _ = process.get().destroyForcibly();
        }
        if (!ProcessLiveness.awaitEnd(process.get(), deadline)) {
          throw new ToyctlException(
              ExitCode.TIMED_OUT,
              "supervisor",
              "killed, but the process has not ended yet",
              "toyctl down");
        }
      }
      Files.deleteIfExists(runs.supervisorPath());
    }
  }
}
