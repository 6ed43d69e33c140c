package toystore.toyctl.cli.run;

import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.ReadyNode;

/** {@code toyctl heal NODE} */
@Command(
    name = "heal",
    description = {
      "Starts a node whose Raft log is damaged or lost, as a fresh member of its group.",
      "The node renames damaged files to *.quarantine-TIME. All other members of the group must be"
          + " running, because only these members know which votes and entries the node may have"
          + " acknowledged.",
      "A node that is the only member of its group continues with the data that are left. It may"
          + " lose the last changes."
    })
public final class HealCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.Replicas.class,
      description = "Name of a replica, such as order-3.")
  private String node = "";

  @Mixin private final WaitOption wait = new WaitOption("the node is ready", 120);

  public HealCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig config = context.settings(STARTABLE);
    Node wanted = context.localNodes(config, List.of(node)).getFirst();
    if (wanted.role() == Role.FRONTEND) {
      throw new ToyctlException(
          ExitCode.USAGE, node, "a front end stores no data that could be damaged", "toyctl up");
    }
    Cluster cluster = context.cluster(config);
    context.interruption().interruptThisThread();
    List<String> before = quarantined(wanted);
    try {
      ReadyNode healed = cluster.heal(wanted, wait.deadline());
      List<String> renamed =
          quarantined(wanted).stream().filter(file -> !before.contains(file)).toList();
      if (!renamed.isEmpty()) {
        context.output().warn("damaged files were kept as " + String.join(", ", renamed));
      }
      // The other nodes of a shared process have ended with the damaged one.
      boolean shared = config.jvm().oneProcess();
      if (config.nodes(wanted.role()).size() == 1) {
        context
            .output()
            .warn("no other replica has the data of " + node + ", so its last changes may be lost");
        context.output().hint(shared ? "toyctl up && toyctl verify" : "toyctl verify");
      } else if (shared) {
        context.output().hint("toyctl up");
      }
      context.output().outcome(new StartCommand.Nodes(List.of(healed)), healed::text);
    } catch (InterruptedException e) {
      throw context.interrupted(cluster, List.of(wanted), e);
    }
    return ExitCode.OK;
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
