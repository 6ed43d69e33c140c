package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.CrashLog;
import toystore.toyctl.cluster.datadir.RunFiles;

/** A node that runs in the terminal of this process, and ends with it. */
public final class AttachedNode {
  /**
   * The time that a node gets to stop. A node that needs longer is killed, which loses no
   * acknowledged change.
   */
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  /**
   * The exit codes that do not mean a crash: the node has exited normally, or was stopped by
   * SIGHUP, SIGINT or SIGTERM.
   */
  private static final Set<Integer> ORDERLY = Set.of(0, 129, 130, 143);

  private static final int KILLED = 137;

  private final NodeProcess node;
  private final RunFiles runs;
  private final NodeStopper stopper;

  AttachedNode(NodeProcess node, RunFiles runs, NodeStopper stopper) {
    this.node = node;
    this.runs = runs;
    this.stopper = stopper;
  }

  /**
   * Returns the offset in the node's log file at which the output of the node's current process
   * begins.
   */
  public long logStart() {
    return node.logStart();
  }

  public boolean isAlive() {
    return node.process().isAlive();
  }

  /**
   * Stops the node as {@code toyctl stop} does, so that no supervisor restarts it. If the node has
   * already crashed, this method only logs the crash. It then keeps the node's run file (toyctl's
   * record of the process), so that {@code toyctl status} reports the crash.
   */
  public void stop() throws IOException, InterruptedException {
    Process process = node.process();
    String name = node.node().name();
    if (!isAlive() && !ORDERLY.contains(process.exitValue())) {
      new CrashLog(runs).addCrash(name);
      return;
    }
    // Ctrl-C also reaches the node, so it may have stopped already.
    if (runs.read(name).filter(run -> run.pid() == process.pid()).isPresent()) {
      List<String> notStopped =
          stopper.stop(List.of(name), false, Deadline.in(STOP_TIME)).stillRunning();
      stopper.stop(notStopped, true, Deadline.in(STOP_TIME)).requireGone(true);
    }
    // If the run file is gone, the code above has sent no signal, so send SIGTERM here. Use the
    // ProcessHandle, because Process.destroy would also close the node's standard input. The node
    // would then end abruptly instead of stopping cleanly.
    process.toHandle().destroy();
    if (!process.waitFor(STOP_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
      new StopResult(List.of(), List.of(name)).requireGone(false);
    }
  }

  /**
   * Throws an exception with the reason if the node has crashed or was killed. Call this only after
   * its process has ended.
   */
  public void requireOrderlyEnd() {
    int code = node.process().exitValue();
    if (!ORDERLY.contains(code)) {
      String name = node.node().name();
      throw new ToyctlException(
          node.exitCode(),
          name + " has ended",
          code == KILLED ? "its process was killed" : node.reason(),
          code == KILLED ? "toyctl run " + name : "toyctl status");
    }
  }
}
