package toystore.toyctl.cluster.status;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.client.cluster.NodeAnswer;
import toystore.client.cluster.NodeSettings;
import toystore.client.cluster.StatusClient;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.datadir.ExitReason;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.monitoring.Monitoring;
import toystore.toyctl.cluster.process.NodePorts;

/** Reads the run files, the processes and the statuses of all nodes in parallel. */
public final class StatusReader {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** The first encrypted connection of a process takes long on a busy machine. */
  private static final Duration ENCRYPTED_PROBE_TIMEOUT = Duration.ofSeconds(3);

  private final StoreConfig config;
  private final Path data;
  private final RunFiles runs;
  private final StatusClient client;
  private final Duration timeout;

  public StatusReader(StoreConfig config, Path data) {
    this.config = config;
    this.data = data;
    this.runs = new RunFiles(data);
    this.client = new StatusClient(config);
    this.timeout = config.security().encrypted() ? ENCRYPTED_PROBE_TIMEOUT : PROBE_TIMEOUT;
  }

  public StatusReport read() throws InterruptedException {
    return StatusReport.of(
            config,
            List.copyOf(ParallelTasks.forEach(config.nodes(), this::observe).values()),
            runs.supervisor().flatMap(RunFile::process).map(ProcessHandle::pid).orElse(null))
        .with(new Monitoring(data).running());
  }

  /** One sentence for each value with which nodes of the report differ from the settings. */
  public List<String> differentSettings(StatusReport report) throws InterruptedException {
    record Difference(String key, String used, String wanted) {}
    List<Node> running =
        config.nodes().stream().filter(node -> report.isRunning(node.name())).toList();
    Map<Node, Map<String, String>> answers =
        ParallelTasks.forEach(
            running,
            node -> client.settings(node, timeout).map(NodeSettings::values).orElse(Map.of()));
    Map<Difference, List<String>> nodes = new LinkedHashMap<>();
    for (Map.Entry<String, String> wanted : config.sharedValues().entrySet()) {
      answers.forEach(
          (node, values) -> {
            String used = values.get(wanted.getKey());
            if (used != null && !used.equals(wanted.getValue())) {
              Difference difference = new Difference(wanted.getKey(), used, wanted.getValue());
              nodes.computeIfAbsent(difference, _ -> new ArrayList<>()).add(node.name());
            }
          });
    }
    List<String> sentences = new ArrayList<>();
    nodes.forEach(
        (one, names) ->
            sentences.add(
                "%s is '%s' on %s, but '%s' in the settings of this host"
                    .formatted(one.key(), one.used(), String.join(", ", names), one.wanted())));
    return sentences;
  }

  private NodeObservation observe(Node node) throws InterruptedException {
    RunFile run = runs.read(node.name()).orElse(null);
    boolean alive = run != null && run.process().isPresent();
    NodeAnswer answer = client.ask(node, timeout);
    String exitReason =
        run == null || alive
            ? null
            : ExitReason.of(NodeLog.path(data, node.name()), run.logStart());
    return new NodeObservation(node, NodePorts.isLocal(node), run, alive, answer, exitReason);
  }
}
