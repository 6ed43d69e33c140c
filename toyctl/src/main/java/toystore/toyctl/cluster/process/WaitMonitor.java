package toystore.toyctl.cluster.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import toystore.client.Deadline;
import toystore.cluster.ProbeResult;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.message.NodeStatus;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.WaitReason;

/** Tells the user at once if nodes cannot become ready because other nodes are missing. */
final class WaitMonitor {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

  private final StoreConfig config;
  private final RunFiles runs;
  private final NodeClient client;
  private final Consumer<String> notices;
  private final Map<Node, Deadline> nextChecks = new ConcurrentHashMap<>();
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  /**
   * @param notices receives each sentence that the user should read
   */
  WaitMonitor(StoreConfig config, RunFiles runs, NodeClient client, Consumer<String> notices) {
    this.config = config;
    this.runs = runs;
    this.client = client;
    this.notices = notices;
  }

  /**
   * Finds out what a node waits for, at most once in each interval. Tells the user if the node
   * waits for other nodes that do not run or do not answer.
   *
   * @param status the status of the node, which is not "ready"
   */
  void check(Node node, NodeStatus status) throws InterruptedException {
    Deadline next = nextChecks.get(node);
    if (next != null && !next.passed()) {
      return;
    }
    WaitReason reason = reason(node, status);
    String sentence = node.name() + " " + reason.text();
    if (!reason.missing().isEmpty() && told.add(sentence)) {
      notices.accept(sentence);
    }
    nextChecks.put(node, Deadline.in(INTERVAL));
  }

  WaitReason reason(Node node, NodeStatus status) throws InterruptedException {
    Set<Node> running = new HashSet<>();
    Set<Node> stopped = new HashSet<>();
    List<Node> unknown = new ArrayList<>();
    for (Node other : config.nodes()) {
      // If a run file describes a live process, the node runs, and no request is needed.
      var _ = runs.process(other.name()).isPresent() ? running.add(other) : unknown.add(other);
    }
    client
        .probeAll(unknown, PROBE_TIMEOUT)
        .forEach(
            (other, probe) -> {
              if (probe instanceof ProbeResult.Answered) {
                running.add(other);
              } else if (probe instanceof ProbeResult.Refused && isBeside(other, node)) {
                stopped.add(other);
              }
            });
    return WaitReason.of(config, node, status, running::contains, stopped::contains);
  }

  /** Only the nodes of the same host have run files here. Others may be about to listen. */
  static boolean isBeside(Node other, Node node) {
    return other.host().equals(node.host()) && NodePorts.isLocal(other);
  }
}
