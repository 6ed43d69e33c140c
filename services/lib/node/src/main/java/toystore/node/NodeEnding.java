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

/** The ways in which a node ends: a stop, which closes its parts, or a halt, which is a crash. */
public final class NodeEnding {
  /** The maximum time for reporting why the node halts. */
  private static final Duration MAX_REPORT_TIME = Duration.ofSeconds(2);

  private static final Duration EARLIER_FAILURE_TIME = MAX_REPORT_TIME.multipliedBy(2);

  private final Topology.Node self;
  private final ShutdownSequence shutdown;
  private final CompletableFuture<Boolean> assembled = new CompletableFuture<>();
  private final NodeOutput output = NodeOutput.current();
  private volatile BooleanSupplier skipsClosing = () -> false;

  /** What a copy for a rehearsal does instead of halting; null in the real node. */
  private final @Nullable Runnable endCopy;

  NodeEnding(Topology.Node self, ShutdownSequence shutdown, @Nullable Runnable endCopy) {
    this.self = self;
    this.shutdown = shutdown;
    this.endCopy = endCopy;
  }

  Role role() {
    return self.role();
  }

  /** Notes that the node has all its parts. */
  void assembled() {
    assembled.complete(true);
  }

  /** Halts a node whose host a recovery has left behind. */
  void haltLeftBehind() {
    // An orderly stop would still sell to the clients that wait.
    output.adopt();
    ProcessExit.print(NodeChanges.LEFT_BEHIND);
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
    // The process goes on, so a stop during the start would leave the later parts running.
    var _ = assembled.join();
    SharedProcess.remove(this);
  }

  /**
   * Ends the process normally, because it has done its task and serves no requests. Never returns;
   * callers throw the result, so that the compiler knows this.
   */
  public IllegalStateException exit() {
    System.exit(0);
    return new IllegalStateException("the process has ended");
  }

  /**
   * Makes the process end like a crash if the condition holds at the signal to stop. Closing files
   * that were replaced would damage those that have their paths now.
   */
  public void skipClosingIf(BooleanSupplier condition) {
    skipsClosing = condition;
  }

  void stopAtExit() {
    if (!skipsClosing.getAsBoolean() || !shutdown.begin()) {
      stop();
    }
  }

  /** Like {@link #halt}, but the other nodes of a shared process go on. */
  public void haltAlone(String reason) {
    if (!SharedProcess.isActive() || endCopy != null) {
      halt(reason, null);
      return;
    }
    ProcessExit.print(reason);
    // The stop interrupts the threads of this node, and so perhaps the caller.
    Thread.ofPlatform().name("halt").start(this::leaveSharedProcess);
  }

  void stop() {
    if (shutdown.begin()) {
      output.adopt();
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
    output.adopt();
    // The node must also halt if its disk hangs, and the log of this node may be on the same disk.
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
