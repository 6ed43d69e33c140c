package toystore.node;

import static toystore.node.Node.LOG;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.Topology;

/**
 * Ends a node in one of two ways. A stop closes the parts of the node in order. A halt ends the
 * process at once, as a crash would.
 */
public final class NodeEnding {
  /** The maximum time for reporting why the node halts. */
  private static final Duration MAX_REPORT_TIME = Duration.ofSeconds(2);

  private static final Duration EARLIER_FAILURE_TIME = MAX_REPORT_TIME.multipliedBy(2);

  private final Topology.Node self;
  private final ShutdownSequence shutdown;
  private final CompletableFuture<Boolean> assembled = new CompletableFuture<>();
  private final NodeOutput output = NodeOutput.current();
  private volatile BooleanSupplier skipsClosing = () -> false;

  /**
   * Null in the real node. In the throwaway copy of a node that warms up the JVM in a rehearsal,
   * this task ends the copy instead of halting the process.
   */
  private final @Nullable Runnable endCopy;

  NodeEnding(Topology.Node self, ShutdownSequence shutdown, @Nullable Runnable endCopy) {
    this.self = self;
    this.shutdown = shutdown;
    this.endCopy = endCopy;
  }

  Role role() {
    return self.role();
  }

  /** Records that all parts of the node have been created. */
  void assembled() {
    assembled.complete(true);
  }

  /**
   * Halts this node, because {@code toyctl recover} has made another host the whole store and has
   * declared this node's host lost.
   */
  void haltExcludedByRecovery() {
    // Do not stop in an orderly way, because the node would then still complete the sales of
    // waiting clients.
    output.makeCurrent();
    ProcessExit.print(NodeChanges.LOST_HOST_ADVICE);
    Runtime.getRuntime().halt(ProcessExit.USAGE);
  }

  /** Stops a node that {@code toyctl member} has removed. */
  void leave() {
    String reason = self.name() + " was removed from the store";
    if (SharedProcess.isActive()) {
      LOG.log(Level.INFO, reason);
      leaveSharedProcess();
    } else {
      ProcessExit.print(reason);
      System.exit(0);
    }
  }

  private void leaveSharedProcess() {
    // Wait until this node has finished starting. The process continues for its other nodes, so any
    // part of this node that was created after the stop would keep running.
    var _ = assembled.join();
    SharedProcess.remove(this);
  }

  /**
   * Ends the process with exit code 0. This is for a process that was started only for one task,
   * such as a restore, and serves no requests. This method never returns. Callers write {@code
   * throw exit()}, so that the compiler knows that the code does not continue.
   */
  public IllegalStateException exit() {
    System.exit(0);
    return new IllegalStateException("the process has ended");
  }

  /**
   * Sets a condition that is checked when the signal to stop arrives. If it is true, the process
   * ends like a crash, without closing the parts of the node. This is for a node whose files were
   * replaced while it ran: closing the old files would damage the new files at the same paths.
   */
  public void skipClosingIf(BooleanSupplier condition) {
    skipsClosing = condition;
  }

  void stopAtExit() {
    if (!skipsClosing.getAsBoolean() || !shutdown.begin()) {
      stop();
    }
  }

  /**
   * Ends only this node after a failure. If other nodes run in the same process, this node stops
   * and the other nodes continue. Otherwise this method is the same as {@link #halt}.
   */
  public void haltAlone(String reason) {
    if (!SharedProcess.isActive() || endCopy != null) {
      halt(reason, null);
      return;
    }
    ProcessExit.print(reason);
    // Stop on a new thread. The stop interrupts the threads of this node, and the caller may be one
    // of them.
    Thread.ofPlatform().name("halt").start(this::leaveSharedProcess);
  }

  void stop() {
    if (shutdown.begin()) {
      output.makeCurrent();
      LOG.log(Level.INFO, "{0} stops", self.name());
      shutdown.closeAll();
    }
  }

  /**
   * Ends the process at once after a failure, as a crash would, so that the process acknowledges
   * nothing more. A restart after a crash always restores a correct state. A process that continued
   * after a failure could have an incorrect state. This method has no effect once the node has
   * begun to stop.
   *
   * @param what a description of the failure
   */
  public void halt(String what, @Nullable Throwable cause) {
    if (shutdown.hasBegun()) {
      return;
    }
    if (endCopy != null) {
      endCopy.run();
      return;
    }
    ProcessExit.yieldToEarlierFailure(EARLIER_FAILURE_TIME);
    output.makeCurrent();
    // Limit the time for logging the failure. The node's log file may be on a disk that hangs, and
    // the node must halt even then.
    ProcessExit.runWithin(
        MAX_REPORT_TIME,
        () -> {
          LOG.log(Level.ERROR, what + ": the node halts", cause);
          ProcessExit.print(ProcessExit.describe(what, cause));
        });
    Runtime.getRuntime().halt(ProcessExit.FAILED);
  }

  /**
   * Prints why the start failed, and halts the process. The parts of the node are not closed,
   * because some of them may be incomplete.
   */
  static void abortStart(@Nullable Node node, int code, Throwable e) {
    ProcessExit.yieldToEarlierFailure(EARLIER_FAILURE_TIME);
    ProcessExit.print(ProcessExit.describe(e));
    if (node == null || node.ending().shutdown.begin()) {
      Runtime.getRuntime().halt(code);
    }
  }
}
