package toystore.toyctl.cluster.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.Histories;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.WaitReason;

/** Waits until nodes report that they are ready. */
final class ReadinessWait {
  /**
   * The pause between two polls. More frequent polls would take CPU time that the nodes need to
   * start.
   */
  private static final Duration POLL = Duration.ofMillis(150);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private final StoreConfig config;
  private final RunFiles runs;
  private final NodeClient client;
  private final NodeStopper stopper;
  private final WaitMonitor monitor;

  ReadinessWait(
      StoreConfig config,
      RunFiles runs,
      NodeClient client,
      NodeStopper stopper,
      WaitMonitor monitor) {
    this.config = config;
    this.runs = runs;
    this.client = client;
    this.stopper = stopper;
    this.monitor = monitor;
  }

  /**
   * The result of waiting for nodes.
   *
   * @param waitsFor for each node that is not ready, the nodes that it needs and that nobody has
   *     started yet
   */
  record Result(Map<Node, NodeStatus> statuses, Map<Node, List<String>> waitsFor) {}

  /**
   * Waits until all nodes are ready. If one of the started processes ends, this method stops all
   * started processes. If the deadline passes, the started processes continue to run.
   *
   * @param started the processes that this program has started; all other nodes were already
   *     running
   * @throws ToyctlException if a process ended, or if some node was not ready at the deadline
   */
  Result await(List<Node> nodes, List<NodeProcess> started, Deadline deadline)
      throws InterruptedException {
    Map<Node, NodeProcess> processes =
        started.stream().collect(Collectors.toMap(NodeProcess::node, process -> process));
    Map<Node, ProbeResult> last;
    try {
      last = ParallelTasks.forEach(nodes, node -> await(node, processes, deadline));
    } catch (RuntimeException e) {
      stopper.undo(started, e);
      throw e;
    }
    // Fail if the WaitMonitor has found a replica that belongs to another history than its group.
    // The monitor keeps one warning for each of these replicas. Each warning lists all replicas
    // with this problem on the same host, as far as they were known at the time. Report only the
    // longest warning, because a shorter one may omit a replica that was still starting.
    Optional<String> otherHistory =
        nodes.stream()
            .flatMap(node -> Stream.ofNullable(monitor.otherHistory(node)))
            .max(Comparator.comparingInt(String::length));
    if (otherHistory.isPresent()) {
      throw new NotReadyException("not ready", otherHistory.get(), "toyctl status");
    }
    Map<Node, NodeStatus> ready = new LinkedHashMap<>();
    List<String> notReady = new ArrayList<>();
    boolean othersMissing = false;
    for (Map.Entry<Node, ProbeResult> entry : last.entrySet()) {
      Node node = entry.getKey();
      ProbeResult probe = entry.getValue();
      if (probe instanceof ProbeResult.Refused && runs.isJoining(node.name())) {
        notReady.add(node.name() + " " + monitor.reason(node, null).text());
      } else if (!(probe instanceof ProbeResult.Answered answer)) {
        notReady.add(
            node.name() + " (" + runs.suspension(node.name()).orElse(describe(probe)) + ")");
      } else if (isReady(probe, processes.get(node)) || monitor.givenUp().containsKey(node)) {
        ready.put(node, answer.status());
      } else {
        WaitReason reason = monitor.reason(node, answer.status());
        notReady.add(node.name() + " " + reason.text());
        othersMissing |=
            reason.missing().stream().anyMatch(other -> WaitMonitor.isOnSameLocalHost(other, node));
      }
    }
    if (!notReady.isEmpty()) {
      // Look for conflicting histories once more. The monitor finds only replicas that differ from
      // a majority, so it misses a conflict in which no history has a majority.
      List<String> histories = Histories.read(config, config.nodes(), PROBE_TIMEOUT).warnings();
      throw new NotReadyException(
          "not ready after " + deadline.inWords(),
          histories.isEmpty() ? String.join(", ", notReady) : String.join(". ", histories),
          othersMissing ? "toyctl up" : "toyctl status");
    }
    return new Result(ready, monitor.givenUp());
  }

  /**
   * Polls a node until the node is ready or the deadline passes.
   *
   * @return the result of the last status request
   */
  private ProbeResult await(Node node, Map<Node, NodeProcess> started, Deadline deadline)
      throws InterruptedException {
    NodeProcess process = started.get(node);
    ProbeResult last = new ProbeResult.Refused();
    while (true) {
      if (!(last instanceof ProbeResult.Refused)
          || NodePorts.listens(config, node, deadline.atMost(PROBE_TIMEOUT))) {
        ProbeResult next = client.probe(node, deadline.atMost(PROBE_TIMEOUT));
        // If the deadline has cut the request short, the missing answer says nothing about the
        // node, so keep the previous result.
        last = deadline.passed() && next instanceof ProbeResult.Silent ? last : next;
      }
      if (isReady(last, process) || deadline.passed()) {
        return last;
      }
      requireAlive(node, process, started.values());
      if (last instanceof ProbeResult.Refused) {
        monitor.checkJoining(node);
      } else if (last instanceof ProbeResult.Answered answer
          && isOwn(answer, process)
          && monitor.shouldStopWaiting(node, answer.status())) {
        return last;
      }
      deadline.pause(POLL);
    }
  }

  private static boolean isReady(ProbeResult probe, @Nullable NodeProcess process) {
    return probe instanceof ProbeResult.Answered answer
        && answer.status().ready()
        && isOwn(answer, process);
  }

  // Returns whether the answer comes from the process that was just started, if there is one. An
  // earlier process of the node might still use the port and answer instead.
  private static boolean isOwn(ProbeResult.Answered answer, @Nullable NodeProcess process) {
    return process == null || answer.status().pid() == process.process().pid();
  }

  private void requireAlive(Node node, @Nullable NodeProcess own, Collection<NodeProcess> started) {
    if (own != null) {
      if (!own.process().isAlive()) {
        NodeProcess process = own.endedBy(started);
        throw new ToyctlException(
            process.exitCode(),
            process.node().name() + " did not start",
            process.reason() + " (log: " + process.log() + ")",
            process.exitCode() == ExitCode.IN_USE
                ? "toyctl status"
                : "tail " + ShellWord.quoted(process.log()));
      }
    } else {
      runs.requireRunning(node.name());
    }
  }

  private static String describe(ProbeResult probe) {
    return switch (probe) {
      case ProbeResult.Answered answer -> answer.status().state();
      case ProbeResult.Refused _ -> "nothing listens at the address of this node yet";
      case ProbeResult.Silent silent -> silent.why();
    };
  }
}
