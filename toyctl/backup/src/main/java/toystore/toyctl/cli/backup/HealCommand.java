package toystore.toyctl.cli.backup;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;
import static toystore.toyctl.cli.context.SettingsCheck.RECORDED_REPLICAS;
import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;
import static toystore.toyctl.cli.context.SettingsCheck.USABLE_FILE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.config.RecoveryFiles;
import toystore.config.Rescues;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.backup.BackupFiles;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cli.run.StartCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.ReadyNode;
import toystore.toyctl.cluster.recovery.LastHost;

/** {@code toyctl heal NODE} */
@Command(
    name = "heal",
    description = {
      "Starts a node whose Raft log is damaged or lost, as a fresh member of its group.",
      "The node renames damaged files to *.quarantine-TIME. All other members of the group must be"
          + " running, because only these members know which votes and entries the node may have"
          + " acknowledged.",
      "A node that is the only member of its group continues with the data that are left. It may"
          + " lose the last changes. The command then corrects the stock, starts all nodes of this host, and verifies the store.",
      "In a store with one order replica and one catalog, a heal counts as a restore: it closes reserved checkouts and empties the queues. It takes damaged or lost orders from the place of the last backup, and keeps the later ones that continue it. If the command is interrupted, run it again."
    })
public final class HealCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.Replicas.class,
      description = "Name of a replica, such as order-3.")
  private String node = "";

  @Mixin private final HealBackup backups = new HealBackup();

  @Mixin private final WaitOption wait = new WaitOption("the node is ready", 120);

  public HealCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path data = context.dataDirectory();
    boolean resumes = new RecoveryFiles(data).isHeal();
    StoreConfig config =
        resumes
            ? context.settings(USABLE_FILE, OWN_DIRECTORY, OWN_PORTS, RECORDED_REPLICAS)
            : context.settings(STARTABLE);
    Node wanted = context.localNodes(config, List.of(node)).getFirst();
    if (wanted.role() == Role.FRONTEND) {
      throw new ToyctlException(
          ExitCode.USAGE, node, "a front end stores no data that could be damaged", "toyctl up");
    }
    Rescues rescues = new Rescues(config, data);
    if (rescues.needsCopies(wanted)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node + " cannot be healed in place",
          "it is the only order replica, and the stock of several catalogs, or of one on another host, would stay wrong. Save what is left, with the files of a catalog in this data directory, and restore that on all hosts",
          rescues.heal(wanted));
    }
    context.interruption().interruptThisThread();
    return backups.use(context, config, wanted, backup -> heal(config, wanted, resumes, backup));
  }

  private int heal(StoreConfig config, Node wanted, boolean resumes, @Nullable BackupFiles backup)
      throws IOException, InterruptedException {
    Rescues rescues = new Rescues(config, context.dataDirectory());
    Cluster cluster = context.cluster(config);
    List<String> before = quarantined(wanted);
    boolean canLose = config.nodes(wanted.role()).size() == 1;
    try {
      if (!resumes) {
        cluster.stopForHeal(wanted, wait.deadline());
      }
      if (canLose) {
        context
            .output()
            .warn("no other replica has the data of " + node + ", so its last changes may be lost");
      }

      ReadyNode healed =
          rescues.healsBothGroups()
              ? healBothGroups(config, cluster, wanted, backup)
              : cluster.heal(wanted, wait.deadline());
      List<String> renamed =
          quarantined(wanted).stream().filter(file -> !before.contains(file)).toList();
      if (!renamed.isEmpty()) {
        context.output().warn("damaged files were kept as " + String.join(", ", renamed));
      }
      context.output().outcome(new StartCommand.Nodes(List.of(healed)), healed::text);
      if (canLose) {
        var _ = cluster.start(beside(wanted, config), wait.deadline());
        if (backup != null) {
          HealBackup.compareCatalog(context, config, backup);
        }
        return FinalVerification.run(context, config);
      }
      if (!beside(wanted, config).stream().allMatch(cluster::continuesToRun)) {
        context.output().hint("toyctl up");
      }
      return ExitCode.OK;
    } catch (InterruptedException e) {
      if (cluster.continuesToRun(wanted)) {
        throw context.interrupted(cluster, List.of(wanted), e);
      }
      throw new ToyctlException(
          ExitCode.FAILED,
          "interrupted",
          "the heal may be incomplete; run the same command again",
          "toyctl heal " + node,
          e);
    }
  }

  private static List<Node> beside(Node replica, StoreConfig config) {
    return config.nodes().stream().filter(other -> other.host().equals(replica.host())).toList();
  }

  private ReadyNode healBothGroups(
      StoreConfig config, Cluster cluster, Node wanted, @Nullable BackupFiles backup)
      throws IOException, InterruptedException {
    Path data = context.dataDirectory();
    if (!Files.isDirectory(data.resolve(wanted.name()))) {
      throw new ToyctlException(
          ExitCode.FAILED,
          node + " cannot be healed",
          "it has no files in " + data,
          "toyctl backup restore --help");
    }
    LastHost host = new LastHost(config, data);
    RunFiles runs = new RunFiles(data);
    // Without this replica the nodes finish no sale, and a kill loses nothing.
    cluster.stop(runs.nodes(), true, wait.deadline()).requireGone(true);
    LastHost.Result result;
    try (Closeable _ = runs.lock(wait.deadline())) {
      NodePorts.requireFree(config, host.replicas());
      result =
          host.heal(
              new NodeLauncher(context.distribution(), config, context.configFile(), data),
              backup == null ? null : backup.directory(),
              context.output()::progress);
    }
    result.warnings().forEach(context.output()::warn);
    long orders = result.sales().orders();
    RestoreReport.of(result.effects(), orders, config, "after the last intact entry")
        .print(context.output());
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

  private List<String> quarantined(Node replica) throws IOException {
    Path directory = context.dataDirectory().resolve(replica.name());
    try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.of()) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).contains(".quarantine-"))
          .map(Path::toString)
          .sorted()
          .toList();
    }
  }
}
