package toystore.toyctl.cluster.process;

import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.ExitReason;

/**
 * A process that this program has started for a node.
 *
 * @param logStart the byte offset in the log file at which the output of this process begins;
 *     earlier processes of the node wrote the bytes before this offset
 */
public record NodeProcess(Node node, Process process, Path log, long logStart) {
  /**
   * Returns why the process ended: the reason in the node's log file, or the exit code if the file
   * contains no reason.
   */
  public String reason() {
    String reason = ExitReason.of(log, logStart);
    return reason == null ? "the process ended with exit code " + process.exitValue() : reason;
  }

  /**
   * Returns the node that caused this process to end. If several nodes share the process, this is
   * the node that has logged a reason. Returns this object if no node has logged a reason.
   */
  NodeProcess endedBy(Collection<NodeProcess> started) {
    return started.stream()
        .filter(other ->
            other.process.equals(process) && ExitReason.of(other.log, other.logStart) != null)
        .findFirst()
        .orElse(this);
  }

  /**
   * Waits for the end of a process that was started for a single task, such as a restore, rather
   * than to run the node.
   *
   * @return why the task failed, or null if it succeeded
   */
  public @Nullable String awaitTask(Deadline deadline) throws InterruptedException {
    if (!process.waitFor(deadline.timeLimit().toMillis(), TimeUnit.MILLISECONDS)) {
      return node.name() + " took too long";
    }
    return process.exitValue() == ExitCode.OK ? null : node.name() + ": " + reason();
  }

  /**
   * Returns the exit code that toyctl uses if a command fails because this process ended. The
   * node's codes {@link ExitCode#USAGE} and {@link ExitCode#IN_USE} are passed on, because they
   * mean the same for toyctl.
   */
  int exitCode() {
    int code = process.exitValue();
    return code == ExitCode.USAGE || code == ExitCode.IN_USE ? code : ExitCode.FAILED;
  }
}
