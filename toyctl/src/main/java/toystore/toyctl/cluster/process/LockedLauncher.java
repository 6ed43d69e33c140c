package toystore.toyctl.cluster.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.api.FailureText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Starts nodes while it holds the lock of the data directory, and writes their run files. */
final class LockedLauncher {
  private final StoreConfig config;
  private final Path data;
  private final RunFiles runs;
  private final Supplier<NodeLauncher> launcher;
  private final NodeStopper stopper;

  /**
   * @param stopper stops the started nodes if a launch fails
   */
  LockedLauncher(
      StoreConfig config,
      Path data,
      RunFiles runs,
      Supplier<NodeLauncher> launcher,
      NodeStopper stopper) {
    this.config = config;
    this.data = data;
    this.runs = runs;
    this.launcher = launcher;
    this.stopper = stopper;
  }

  /**
   * Starts the nodes, except those that already run. If a user is stopping a node, this method
   * first waits until the node has ended. This method does not wait until the nodes are ready. If a
   * node cannot be started, this method stops the nodes that it has started.
   *
   * @param catalog the file with the products of a new catalog, or null for the shipped file
   * @param heal whether to heal the nodes, so that they rejoin their groups and copy lost data
   * @return the processes that this method started
   */
  List<NodeProcess> launch(
      List<Node> nodes,
      @Nullable Path catalog,
      boolean heal,
      ProcessStarter starter,
      Deadline deadline)
      throws InterruptedException {
    stopper.awaitStopping(nodes.stream().map(Node::name).toList(), deadline);
    List<NodeProcess> started = new ArrayList<>();
    try (Closeable _ = runs.lock(deadline)) {
      List<Node> missing =
          nodes.stream().filter(node -> runs.process(node.name()).isEmpty()).toList();
      NodePorts.requireFree(config, missing);
      NodeLauncher unlocked = launcher.get();
      ClusterFile.claim(data, config);
      for (Node node : missing) {
        NodeProcess process = unlocked.launch(node, catalog, heal, starter);
        started.add(process);
        runs.write(runFile(process));
      }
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
          "toyctl --data OTHER_DIRECTORY up",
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
      NodePorts.requireFree(config, List.of(node));
      NodeProcess process = launcher.get().launch(node, catalog, false, DetachedProcess::start);
      try {
        runs.write(runFile(process).withRestarts(ended.restarts() + 1));
      } catch (IOException e) {
        // Without a run file, no command would find the process.
        stopper.end(List.of(process));
        throw e;
      }
      return true;
    }
  }
}
