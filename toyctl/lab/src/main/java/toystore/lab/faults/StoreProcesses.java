package toystore.lab.faults;

import java.io.IOException;
import java.util.List;

/** The operations that faults perform on the processes of a store. */
public interface StoreProcesses {
  /**
   * Returns the running process of a node.
   *
   * @throws IOException if the node is not running
   */
  ProcessHandle process(String node) throws IOException;

  /** Returns whether the process of the node is alive. */
  boolean isRunning(String node);

  /**
   * Returns whether both HTTP ports of the node, the one for requests and the one for monitoring,
   * accept connections.
   */
  boolean listens(String node) throws IOException;

  /** Sends SIGKILL to the nodes and waits until their processes have ended. */
  void kill(Iterable<String> nodes) throws IOException, InterruptedException;

  /**
   * Starts those of the given nodes that are not running. Then waits until all given nodes are
   * ready, which for a replica means that it has caught up with its group.
   */
  void start(Iterable<String> nodes) throws IOException, InterruptedException;

  /**
   * Restarts a node after a fault that can end its process. If the process is still running, this
   * method waits until the node has caught up with its group, kills the process, and starts a new
   * one.
   *
   * <p>Even a running process is replaced, because it may be about to end. A failing process still
   * answers requests while it writes its log file or its crash report, so it looks healthy. If it
   * ended later, the next fault of the experiment would appear to be the cause.
   */
  default void recover(String node) throws IOException, InterruptedException {
    List<String> nodes = List.of(node);
    if (isRunning(node)) {
      start(nodes);
      kill(nodes);
    }
    start(nodes);
  }
}
