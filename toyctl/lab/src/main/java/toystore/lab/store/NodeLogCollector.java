package toystore.lab.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.datadir.ExitReason;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.process.Cluster;

/** Collects the log files of nodes, which help to explain a failure. */
final class NodeLogCollector {
  private static final Duration DUMP_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /** The beginning of the last line of a thread dump. */
  private static final String END_OF_DUMP = "JNI global refs";

  /** The maximum number of bytes that are collected from the end of each log file. */
  private static final int TAIL = 64 << 10;

  private final StoreConfig config;
  private final Cluster cluster;

  NodeLogCollector(StoreConfig config, Cluster cluster) {
    this.config = config;
    this.cluster = cluster;
  }

  /** Returns why the process of a node last ended, according to the node's log file. */
  String exitReason(String node) {
    String reason = ExitReason.of(cluster.log(config.node(node)), 0);
    return reason == null ? "its log contains no reason" : reason;
  }

  /**
   * Returns the ends of the log files of all nodes as one text. First makes each running node write
   * a thread dump into its log file.
   */
  String collect() throws InterruptedException {
    StringBuilder text = new StringBuilder();
    for (Node node : config.nodes()) {
      Optional<ProcessHandle> process = cluster.process(node);
      text.append("\n=== ").append(node.name()).append(process.isPresent() ? "" : " (ended)");
      text.append('\n').append(logTail(cluster.log(node), process));
    }
    return text.toString();
  }

  private static String logTail(Path log, Optional<ProcessHandle> process)
      throws InterruptedException {
    try {
      if (process.isPresent()) {
        // On SIGQUIT, a JVM writes a thread dump to its output.
        String pid = Long.toString(process.get().pid());
        var _ = new ProcessBuilder("kill", "-QUIT", pid).start();
        Deadline deadline = Deadline.in(DUMP_TIMEOUT);
        while (!NodeLog.tail(log, 0, TAIL).contains(END_OF_DUMP) && !deadline.passed()) {
          deadline.pause(POLL_INTERVAL);
        }
      }
      return NodeLog.tail(log, 0, TAIL);
    } catch (IOException e) {
      return "the log cannot be read: " + ErrorText.reason(e);
    }
  }
}
