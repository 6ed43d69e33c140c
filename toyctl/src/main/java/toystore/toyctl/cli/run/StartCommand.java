package toystore.toyctl.cli.run;

import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.HostOption;
import toystore.toyctl.cli.context.InterruptedStart;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.ReadyNode;

/** {@code toyctl start [NODE…]} */
@Command(
    name = "start",
    description = {
      "Starts nodes and waits until they are ready and have caught up with their groups.",
      "If a node only waits for nodes of this host that nobody has started, the command names them"
          + " and succeeds."
    })
public final class StartCommand extends ToyctlCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.class,
      description = "Name of a node, such as order-3 (default: all nodes of this host).")
  private List<String> nodes = List.of();

  @Mixin private final HostOption host = new HostOption();

  @Mixin private final WaitOption wait = new WaitOption("the nodes are ready", 60);

  /** The JSON output. */
  public record Nodes(List<ReadyNode> nodes) {
    public Nodes {
      nodes = List.copyOf(nodes);
    }

    public String text() {
      return nodes.stream().map(ReadyNode::text).collect(Collectors.joining("\n"));
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    StoreConfig config = context.settings().load(STARTABLE);
    List<Node> wanted = host.nodes(context, config, nodes);
    Cluster cluster = context.clients().cluster(config);
    context.interruption().interruptThisThread();
    List<AddOn> addOns = nodes.isEmpty() ? AddOn.installed() : List.of();
    addOns.forEach(addOn -> addOn.beforeUp(context));
    try {
      Nodes started = new Nodes(cluster.startPartOfStore(wanted, wait.deadline()));
      for (AddOn addOn : addOns) {
        addOn.afterUp(context);
      }
      output.outcome(started, started::text);
    } catch (InterruptedException e) {
      throw InterruptedStart.error(cluster, wanted, e);
    } finally {
      addOns.forEach(addOn -> addOn.endUp(context));
    }
    return ExitCode.OK;
  }
}
