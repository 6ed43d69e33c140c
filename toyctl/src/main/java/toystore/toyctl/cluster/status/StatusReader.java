package toystore.toyctl.cluster.status;

import static java.util.Objects.requireNonNullElse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.RehearsalState;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ClusterState;
import toystore.runtime.cluster.ClusterState.Condition;
import toystore.runtime.cluster.NodeAnswer;
import toystore.runtime.cluster.NodeSettings;
import toystore.runtime.cluster.ProbeResult;
import toystore.runtime.cluster.StatusClient;
import toystore.runtime.notes.BackupState;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.doctor.CertificateChecks;
import toystore.toyctl.cluster.doctor.Finding;
import toystore.toyctl.cluster.doctor.SettingsChecks;
import toystore.toyctl.cluster.nodes.Histories;
import toystore.toyctl.cluster.nodes.WaitReason;
import toystore.toyctl.cluster.process.ForeignNodes;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * Determines the status of all nodes in parallel. For each node, it reads the run file (toyctl's
 * record of the node's process), checks the process, and sends a status request.
 */
public final class StatusReader {
  /**
   * The time limit of one request. Under peak load, a healthy node can take seconds to answer, and
   * so can a first TLS handshake.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * How long {@link #inspect} keeps polling the nodes while an election is in progress. {@link
   * #PAUSE} is the time between two polls.
   */
  private static final Duration ELECTION = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final StoreConfig config;
  private final Path data;
  private final RunFiles runs;
  private final StatusClient client;
  private final ForeignNodes foreign;

  public StatusReader(StoreConfig config, Path data) {
    this.config = config;
    this.data = data;
    this.runs = new RunFiles(data);
    this.client = new StatusClient(config);
    this.foreign = new ForeignNodes(config, data);
  }

  public StatusReport read() throws InterruptedException {
    return report(ParallelTasks.forEach(config.nodes(), this::observe).values());
  }

  private StatusReport report(Collection<NodeObservation> observations) {
    return StatusReport.of(
        config,
        List.copyOf(observations),
        runs.supervisor().flatMap(RunFile::process).map(ProcessHandle::pid).orElse(null));
  }

  /**
   * A report with warnings, and the facts behind them.
   *
   * @param running the settings of the nodes that have answered
   * @param certificates the warnings and problems of certificates
   * @param histories the warnings about replicas of different histories
   */
  public record Inspection(
      StatusReport report,
      Map<Node, NodeSettings> running,
      List<Finding> certificates,
      List<String> histories) {}

  /**
   * Does the same as {@link #read}, and also checks the settings and certificates of the nodes.
   *
   * @param further additional warnings for the report. They are left out if running nodes have lost
   *     their files, because a warning may advise a restart, which would lose the data that only
   *     these nodes still have
   */
  public Inspection inspect(List<String> further, List<MonitoringService> monitoring)
      throws InterruptedException {
    Map<Node, NodeObservation> observed = ParallelTasks.forEach(config.nodes(), this::observe);
    Deadline election = Deadline.in(ELECTION);
    while (isElecting(report(observed.values()).cluster()) && !election.passed()) {
      election.pause(PAUSE);
      observed = ParallelTasks.forEach(config.nodes(), this::observe);
    }
    Map<Node, ProbeResult> probes = new LinkedHashMap<>();
    observed.forEach((node, observation) -> probes.put(node, observation.answer().result()));
    StatusReport report = report(observed.values());
    List<Node> answering =
        config.nodes().stream().filter(node -> report.isRunning(node.name())).toList();
    Map<Node, NodeSettings> running = new LinkedHashMap<>();
    ParallelTasks.forEach(answering, node -> client.settings(node, TIMEOUT))
        .forEach((node, answer) -> answer.ifPresent(settings -> running.put(node, settings)));
    List<Finding> certificates = CertificateChecks.run(config, probes, running);
    List<String> warnings = new ArrayList<>(SettingsChecks.differences(config, running));
    certificates.forEach(finding -> warnings.add(finding.details()));
    List<String> histories = new ArrayList<>(Histories.read(config, answering, TIMEOUT).warnings());
    histories.addAll(DivergedReplicas.among(answering, client, TIMEOUT));
    warnings.addAll(histories);
    warnings.addAll(further);
    List<Node> stopped =
        observed.values().stream()
            .filter(NodeObservation::stopped)
            .map(NodeObservation::node)
            .toList();
    for (Node node : config.nodes()) {
      if (!(probes.get(node) instanceof ProbeResult.Answered)) {
        runs.suspension(node.name()).ifPresent(text -> warnings.add(node.name() + " is " + text));
        if (runs.isJoining(node.name())) {
          WaitReason reason =
              WaitReason.ofJoining(config, node, answering::contains, stopped::contains);
          warnings.add(node.name() + " " + reason.text());
        }
      }
    }
    foreign.find(TIMEOUT).ifPresent(problem -> warnings.add(problem.why()));
    if (!stopped.isEmpty()) {
      new StartObstacles(data).find().ifPresent(warnings::add);
    }
    // If running nodes have lost their files, show only the advice for that case. The other
    // warnings could advise a restart, which would lose the data that exists only in the running
    // processes.
    Optional<String> lostFiles = LostFilesAdvice.of(config, data, observed.values());
    return new Inspection(
        report.inspected(
            !histories.isEmpty(),
            monitoring,
            lostFiles.map(List::of).orElse(warnings),
            rehearsals(answering),
            backups(answering, report)),
        running,
        certificates,
        histories);
  }

  private @Nullable BackupStatus backups(List<Node> nodes, StatusReport report)
      throws InterruptedException {
    List<BackupState> hosts = new ArrayList<>(List.of(BackupState.read(data)));
    List<Node> replicas = nodes.stream().filter(node -> node.role() == Role.ORDER).toList();
    ParallelTasks.forEach(replicas, node -> client.backups(node, TIMEOUT))
        .values()
        .forEach(answer -> answer.ifPresent(hosts::add));
    long uptimeS =
        report.nodes().stream()
            .mapToLong(node -> requireNonNullElse(node.uptimeS(), 0L))
            .max()
            .orElse(0);
    return BackupStatus.of(hosts, uptimeS, System.currentTimeMillis());
  }

  private List<RehearsalState> rehearsals(List<Node> nodes) throws InterruptedException {
    List<Node> frontEnds = nodes.stream().filter(node -> node.role() == Role.FRONTEND).toList();
    return ParallelTasks.forEach(frontEnds, node -> client.rehearsal(node, TIMEOUT))
        .values()
        .stream()
        .flatMap(Optional::stream)
        .filter(state -> state.phase() != RehearsalState.Phase.NONE)
        .toList();
  }

  /**
   * Returns whether all nodes are up and the only problem is that they do not agree on a leader.
   * This happens briefly during every planned leadership transfer.
   */
  private static boolean isElecting(ClusterState state) {
    return state.nodes().stream()
            .allMatch(node -> node.state() == Condition.READY || node.state() == Condition.WAITING)
        && state.health() != ClusterState.Health.HEALTHY;
  }

  private NodeObservation observe(Node node) throws InterruptedException {
    RunFile run = runs.read(node.name()).orElse(null);
    boolean alive = run != null && run.process().isPresent();
    NodeAnswer answer = client.ask(node, TIMEOUT);
    if (answer.result() instanceof ProbeResult.Answered answered
        && foreign.isForeignAnswer(node, answered.status())) {
      answer = new NodeAnswer(node, new ProbeResult.Refused(), answer.answerMs(), null);
    }
    // A node that rejects toyctl's certificate may just close the connection without giving a
    // reason. So if there is no answer, check whether toyctl's own certificate is the cause.
    if (answer.result() instanceof ProbeResult.Silent silent
        && !silent.untrusted()
        && CertificateChecks.ownProblem(config).isPresent()) {
      ProbeResult refused = new ProbeResult.Silent("toyctl has no valid certificate", true);
      answer = new NodeAnswer(node, refused, answer.answerMs(), null);
    }
    if (run != null && answer.result() instanceof ProbeResult.Refused) {
      // A node that has lost its files can stop while the process that it shares with other nodes
      // lives on. So a node that has logged an exit reason is not alive, even if its process is.
      alive &= runs.loggedReason(run) == null;
    }
    String exitReason = run == null || alive ? null : runs.exitReason(run);
    return new NodeObservation(node, NodePorts.isLocal(node), run, alive, answer, exitReason);
  }
}
