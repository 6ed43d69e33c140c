package toystore.toyctl.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.RECORDED_REPLICAS;
import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.tls.CertificateFiles;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.change.HostReplacement;
import toystore.toyctl.cluster.change.NodeChangesClient;
import toystore.toyctl.cluster.change.ReplacementPlan;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl member replace OLD NEW} */
@Command(
    name = "replace",
    description = {
      "Replaces a running or lost host by this one, while clients use the store.",
      "Run it on the new host. Each node of the old host gets a successor with a new name and the"
          + " same ports, and then stops. The other hosts need no command and no new settings, but"
          + " their replicas must be ready.",
      "'toyctl config pack NEW --replaces OLD' writes the files that the new host needs."
    })
public final class ReplaceHostCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "The old host, as 'toyctl member list' names it.")
  private String oldHost = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "The address or name of the new host.")
  private String newHost = "";

  @Mixin private final WaitOption wait = new WaitOption("all new nodes are ready", 600);

  public ReplaceHostCommand(CommandContext context) {
    this.context = context;
  }

  /** The JSON output. */
  record NewHost(String host, List<String> nodes) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig known = context.settings(STARTABLE, RECORDED_REPLICAS);
    context.interruption().interruptThisThread();
    try {
      NodeClient client = context.nodeClient(known);
      StoreConfig config = new NodeChangesClient(known, client).fetch();
      ReplacementPlan plan = new ReplacementPlan(config, oldHost, newHost);
      plan.newNodes().forEach(node -> requireStartable(config, node));
      new HostReplacement(
              config,
              plan,
              context.dataDirectory(),
              client,
              changed -> context.cluster(changed),
              context.output()::progress)
          .run(wait.deadline());
      NewHost host = new NewHost(newHost, plan.newNodes().stream().map(Node::name).toList());
      context
          .output()
          .outcome(
              host,
              () ->
                  oldHost
                      + " has left the store; "
                      + newHost
                      + " runs "
                      + String.join(", ", host.nodes()));
    } catch (InterruptedException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "interrupted",
          "the replacement may be incomplete; run the same command again",
          command(),
          e);
    }
    return ExitCode.OK;
  }

  private String command() {
    return "toyctl member replace " + ShellWord.quoted(oldHost) + " " + ShellWord.quoted(newHost);
  }

  private void requireStartable(StoreConfig config, Node node) {
    if (!NodePorts.isLocal(node)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          newHost,
          "this is not the address of this host",
          command() + "   # on the new host");
    }
    if (config.security().encrypted()
        && !Files.exists(
            new CertificateFiles(config.security().certificateDirectory()).of(node.name()))) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node.name(),
          "this host has no certificate for the node",
          "toyctl config pack "
              + ShellWord.quoted(newHost)
              + " --replaces "
              + ShellWord.quoted(oldHost)
              + "   # on the host with ca-key.pem");
    }
  }
}
