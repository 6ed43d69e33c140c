package toystore.toyctl.cluster.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.Histories;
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
  private final boolean partOfStore;
  private final Map<Node, List<String>> givenUp = new ConcurrentHashMap<>();
  private final Map<String, String> outsiders = new ConcurrentHashMap<>();
  private final Map<Node, Deadline> nextChecks = new ConcurrentHashMap<>();
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  /**
   * Creates a monitor for one wait.
   *
   * @param notices receives each sentence that the user should read
   * @param partOfStore whether the user starts the store node by node, and may start the other
   *     nodes of this host later
   */
  WaitMonitor(
      StoreConfig config,
      RunFiles runs,
      NodeClient client,
      Consumer<String> notices,
      boolean partOfStore) {
    this.config = config;
    this.runs = runs;
    this.client = client;
    this.notices = notices;
    this.partOfStore = partOfStore;
  }

  /**
   * Finds out what a node waits for, at most once per {@link #INTERVAL}. Tells the user if the node
   * waits for other nodes that do not run or do not answer.
   *
   * @param status the status of the node, which is not "ready"
   * @return true if the caller should stop waiting for this node, because only the user can fix the
   *     cause. Either the node belongs to another history than its group, or it needs nodes that
   *     the user has not started yet
   */
  boolean shouldStopWaiting(Node node, NodeStatus status) throws InterruptedException {
    Deadline next = nextChecks.get(node);
    if (next != null && !next.passed()) {
      return false;
    }
    WaitReason reason = reason(node, status);
    if (status.leader() == null && reason.missing().isEmpty() && next != null) {
      Histories histories = Histories.read(config, config.nodes(), PROBE_TIMEOUT);
      if (histories.isOutsider(node)) {
        outsiders.put(node.name(), histories.outsidersOn(node.host()).orElseThrow());
        return true;
      }
    }
    if (partOfStore && areUnstarted(reason.missing(), node)) {
      givenUp.put(node, reason.missing().stream().map(Node::name).toList());
      return true;
    }
    notifyUser(node, reason);
    return false;
  }

  /**
   * Tells the user if a joining replica waits for missing nodes. Such a replica must first copy the
   * data of its group and does not listen on its port yet, so there is no status to pass to {@link
   * #shouldStopWaiting}.
   */
  void checkJoining(Node node) throws InterruptedException {
    Deadline next = nextChecks.get(node);
    if ((next == null || next.passed()) && runs.isJoining(node.name())) {
      notifyUser(node, reason(node, null));
    }
  }

  private void notifyUser(Node node, WaitReason reason) {
    String sentence = node.name() + " " + reason.text();
    if (!reason.missing().isEmpty() && told.add(sentence)) {
      notices.accept(sentence);
    }
    nextChecks.put(node, Deadline.in(INTERVAL));
  }

  /**
   * Returns the nodes for which {@link #shouldStopWaiting} has returned true because they need
   * nodes that the user has not started. Each value lists those needed nodes.
   */
  Map<Node, List<String>> givenUp() {
    return givenUp;
  }

  /**
   * Returns the warning for the user if {@link #shouldStopWaiting} has found that this node belongs
   * to another history than its group, and otherwise null.
   */
  @Nullable String otherHistory(Node node) {
    return outsiders.get(node.name());
  }

  /**
   * Returns whether all missing nodes belong to this host and will stay down until the user starts
   * them. A crashed node does not qualify while a supervisor runs: its run file (toyctl's record of
   * its process) still exists, so the supervisor will restart it.
   */
  private boolean areUnstarted(List<Node> missing, Node node) throws InterruptedException {
    boolean supervised = runs.supervisor().flatMap(RunFile::process).isPresent();
    return !missing.isEmpty()
        && missing.stream()
            .allMatch(other ->
                isOnSameLocalHost(other, node)
                    && !(supervised && runs.read(other.name()).isPresent()))
        && client.probeAll(missing, PROBE_TIMEOUT).values().stream()
            .allMatch(ProbeResult.Refused.class::isInstance);
  }

  /**
   * Finds out what a node waits for.
   *
   * @param status the status of the node, or null for a replica that is still joining its group and
   *     reports no status yet
   */
  WaitReason reason(Node node, @Nullable NodeStatus status) throws InterruptedException {
    Set<Node> running = new HashSet<>();
    Set<Node> stopped = new HashSet<>();
    List<Node> unknown = new ArrayList<>();
    for (Node other : config.nodes()) {
      // If a run file describes a live process, the node runs, and no request is needed.
      var _ = runs.process(other.name()).isPresent() ? running.add(other) : unknown.add(other);
    }
    client
        .probeAll(unknown, PROBE_TIMEOUT)
        .forEach((other, probe) -> {
          if (probe instanceof ProbeResult.Answered) {
            running.add(other);
          } else if (probe instanceof ProbeResult.Refused && isOnSameLocalHost(other, node)) {
            stopped.add(other);
          }
        });
    return status == null
        ? WaitReason.ofJoining(config, node, running::contains, stopped::contains)
        : WaitReason.of(config, node, status, running::contains, stopped::contains);
  }

  /**
   * Returns whether {@code other} is on the same host as {@code node}, and that host is this
   * computer. Only such a node can be known to be stopped, because only its run file is here. A
   * node on another host that refuses connections may just be starting.
   */
  static boolean isOnSameLocalHost(Node other, Node node) {
    return other.host().equals(node.host()) && NodePorts.isLocal(other);
  }
}
