package toystore.backup.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;
import static toystore.toyctl.cli.context.SettingsCheck.RECORDED_REPLICAS;
import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;
import static toystore.toyctl.cli.context.SettingsCheck.USABLE_FILE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.backup.recovery.LastHost;
import toystore.internal.stored.backup.BackupFiles;
import toystore.runtime.notes.Rescues;
import toystore.settings.RecoveryFiles;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.InterruptedStart;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cli.run.StartCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.ReadyNode;

/** {@code toyctl heal NODE [NODE]} */
@Command(
    name = "heal",
    description = {
      "Starts a node as a fresh member of its group, if its Raft log is damaged or lost, if it has another history than the others, or if its orders differ from theirs.",
      "The node renames the files that it cannot trust to *.quarantine-TIME. If it runs, but does not serve, the command stops it first. All other members of the group must be"
          + " running, because only these members know which votes and entries the node may have"
          + " acknowledged.",
      "A node that is the only member of its group continues with the data that are left. It may"
          + " lose the last changes. The command then corrects the stock, starts all nodes of this host, and verifies the store.",
      "In a store with one order replica and one catalog, a heal counts as a restore: it"
          + " closes reserved checkouts and empties the queues. It takes damaged or lost orders"
          + " from the target of the last backup, and keeps the later ones that continue it. If"
          + " the command is interrupted, run it again."
    })
public final class HealCommand extends ToyctlCommand {
  @Parameters(
      index = "0",
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.Replicas.class,
      description = "Name of a replica, such as order-3.")
  private String node = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OTHER",
      completionCandidates = NodeNameCandidates.Replicas.class,
      description = "A replica of the other group on this host, such as catalog-3.")
  private @Nullable String other;

  @Mixin private final HealBackup backups = new HealBackup();

  @Mixin private final WaitOption wait = new WaitOption("the node is ready", 120);

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path data = context.dataDirectory();
    boolean resumes = new RecoveryFiles(data).isHeal();
    StoreConfig config =
        resumes
            ? context.settings().load(USABLE_FILE, OWN_DIRECTORY, OWN_PORTS, RECORDED_REPLICAS)
            : context.settings().load(STARTABLE);
    List<Node> nodes = NamedNodes.local(context, config, names());
    for (Node one : nodes) {
      if (one.role() == Role.FRONTEND) {
        throw new ToyctlException(
            ExitCode.USAGE,
            one.name(),
            "a front end stores no data that could be damaged",
            "toyctl up");
      }
      if (nodes.size() > 1
          && (config.nodes(one.role()).size() == 1
              || nodes.getFirst().role() == nodes.getLast().role())) {
        throw new ToyctlException(
            ExitCode.USAGE,
            String.join(" and ", names()),
            "two nodes are healed together only if each gets its data from the other replicas of its group, which must all run",
            "toyctl heal " + one.name());
      }
    }
    Node wanted = nodes.getFirst();
    Rescues rescues = new Rescues(config, data);
    if (rescues.needsBackupAndRestore(wanted)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          wanted.name() + " cannot be healed in place",
          "it is the only order replica, and the stock of several catalogs, or of one on another host, would stay wrong. Save what is left, with the files of a catalog in this data directory, and restore that on all hosts",
          rescues.heal(wanted));
    }
    context.interruption().interruptThisThread();
    output.describeProgress(() -> RowProgress.written(data.resolve(wanted.name())));
    return backups.use(context, config, wanted, backup -> heal(config, nodes, resumes, backup));
  }

  private int heal(
      StoreConfig config, List<Node> nodes, boolean resumes, @Nullable BackupFiles backup)
      throws IOException, InterruptedException {
    Node wanted = nodes.getFirst();
    Rescues rescues = new Rescues(config, context.dataDirectory());
    Cluster cluster = context.clients().cluster(config);
    List<String> before = quarantined(nodes);
    boolean canLose = config.nodes(wanted.role()).size() == 1;
    try {
      if (!resumes) {
        cluster.stopForHeal(nodes, wait.deadline());
      }
      if (canLose) {
        output.warn(
            "no other replica has the data of "
                + wanted.name()
                + ", so its last changes may be lost");
      }

      List<ReadyNode> healed =
          rescues.healsBothGroups()
              ? List.of(healBothGroups(config, cluster, wanted, backup))
              : cluster.heal(nodes, wait.deadline());
      List<String> renamed =
          quarantined(nodes).stream().filter(file -> !before.contains(file)).toList();
      if (!renamed.isEmpty()) {
        output.warn("the replaced files were kept as " + String.join(", ", renamed));
      }
      output.outcome(
          new StartCommand.Nodes(healed),
          () -> String.join("\n", healed.stream().map(ReadyNode::text).toList()));
      if (canLose) {
        var _ = cluster.start(beside(wanted, config), wait.deadline());
        if (backup != null) {
          HealBackup.compareCatalog(context, config, backup);
        }
        return FinalVerification.run(context, config);
      }
      if (!beside(wanted, config).stream().allMatch(cluster::continuesToRun)) {
        output.hint("toyctl up");
      }
      return ExitCode.OK;
    } catch (InterruptedException e) {
      if (cluster.continuesToRun(wanted)) {
        throw InterruptedStart.error(cluster, nodes, e);
      }
      throw new ToyctlException(
          ExitCode.FAILED,
          "interrupted",
          "the heal may be incomplete; run the same command again",
          "toyctl heal " + String.join(" ", names()),
          e);
    }
  }

  private List<String> names() {
    return other == null ? List.of(node) : List.of(node, other);
  }

  private static List<Node> beside(Node replica, StoreConfig config) {
    return config.nodes().stream().filter(one -> one.host().equals(replica.host())).toList();
  }

  private ReadyNode healBothGroups(
      StoreConfig config, Cluster cluster, Node wanted, @Nullable BackupFiles backup)
      throws IOException, InterruptedException {
    Path data = context.dataDirectory();
    if (!Files.isDirectory(data.resolve(wanted.name()))) {
      throw new ToyctlException(
          ExitCode.FAILED,
          wanted.name() + " cannot be healed",
          "it has no files in " + data,
          "toyctl backup restore --help");
    }
    LastHost host = new LastHost(config, data);
    RunFiles runs = new RunFiles(data);
    // Kill all nodes of this host. That loses nothing, because they cannot complete a sale without
    // the damaged replica.
    cluster.stop(runs.nodes(), true, wait.deadline()).requireGone(true);
    LastHost.Result result;
    try (Closeable _ = runs.lock(wait.deadline())) {
      NodePorts.requireFree(config, host.replicas());
      result =
          host.heal(
              new NodeLauncher(context.distribution(), config, context.configFile(), data),
              backup == null ? null : backup.directory(),
              output::progress);
    }
    result.warnings().forEach(output::warn);
    long orders = result.sales().orders();
    RestoreReport.of(result.effects(), orders, config, "after the last intact entry", null)
        .print(output);
    ReadyNode ready =
        cluster.start(beside(wanted, config), wait.deadline()).stream()
            .filter(one -> one.node().equals(wanted.name()))
            .findFirst()
            .orElseThrow();
    return new ReadyNode(
        ready.node(),
        ready.state(),
        ready.pid(),
        true,
        "the store has kept " + orders + " orders",
        null);
  }

  private List<String> quarantined(List<Node> replicas) throws IOException {
    List<String> found = new ArrayList<>();
    for (Node replica : replicas) {
      Path home = context.dataDirectory().resolve(replica.name());
      try (Stream<Path> files = Files.isDirectory(home) ? Files.list(home) : Stream.of()) {
        files
            .filter(file -> String.valueOf(file.getFileName()).contains(".quarantine-"))
            .sorted()
            .forEach(file -> found.add(file.toString()));
      }
    }
    return found;
  }
}
